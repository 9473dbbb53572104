import Formats
import HTTPTypes
import Hummingbird
import NIOCore
import Numbering

/// What a client hears when something did not work. Source: RFC 9457.
public struct Problem: Error, Sendable {
    public var code: ProblemCode
    /// A plain sentence about this occurrence.
    public var detail: String?
    /// What else there is to say, for programs.
    public var members: [JSONValue.Member]
    /// The broken rule, for interfaces that have their own names for fields.
    package var fieldError: FieldError?
    /// From when on it can work, where that is known.
    var retryAt: Timestamp?
    /// Headers beyond the usual ones.
    var headers: HTTPFields

    public init(_ code: ProblemCode, _ detail: String? = nil, _ members: [JSONValue.Member] = []) {
        self.code = code
        self.detail = detail
        self.members = members
        headers = [:]
    }

    static let mediaType = "application/problem+json"

    /// `now`: The node's wall clock.
    func response(now: Timestamp? = nil) -> Response {
        var writer = JSONWriter(capacity: 256)
        writer.beginObject()
        writer.member("type", "https://e164.space/problems/" + code.rawValue)
        writer.member("title", code.title)
        writer.member("status", code.status.code)
        writer.member("code", code.rawValue)
        if let detail { writer.member("detail", detail) }
        writeMembers(to: &writer)
        writer.endObject()
        var headers = headers
        headers[.contentType] = Self.mediaType
        headers[.cacheControl] = "no-store"
        switch code.status {
        case .unauthorized: headers[.wwwAuthenticate] = "Bearer realm=\"e164\""
        case .serviceUnavailable, .tooManyRequests: headers[.retryAfter] = "\(secondsToWait(now))"
        default: break
        }
        return Response(status: code.status, headers: headers, body: .init(byteBuffer: writer.buffer))
    }

    /// For clients that can wait only by seconds; `until` says it exactly.
    private func secondsToWait(_ now: Timestamp?) -> UInt64 {
        if let retryAt, let now, retryAt > now {
            return (retryAt.millisecondsSinceEpoch - now.millisecondsSinceEpoch + 999) / 1_000
        }
        // Somebody has to make room on a disk. Everything else passes by itself, or at another node.
        return code == .diskFull ? 60 : 1
    }

    func writeMembers(to writer: inout JSONWriter) {
        for member in members {
            writer.name(member.name)
            writer.value(member.value)
        }
    }
}
