import Formats
import HTTPTypes
import Hummingbird
import NIOCore
import Numbering
import RegistryContract

/// An error as the API returns it. Source: RFC 9457.
public struct Problem: Error, Sendable {
    public var code: ProblemCode
    /// What went wrong in this occurrence. Defaults to the code's explanation.
    public var detail: String
    /// Extension members with machine-readable facts.
    public var members: [JSONValue.Member]
    /// The validation rule that was violated, so that the console can describe the error with its own field labels.
    package var fieldError: FieldError?
    /// The registry's refusal, if any, which the console words for its own users.
    package var refusal: Numbering.Refusal?
    /// The earliest time that a retry can succeed, if known.
    package var retryAt: Timestamp?
    /// For a file that was refused, the setting that may let it pass, and that setting's likely values.
    package var remedy: (setting: FileRemedy, choices: [String])?
    /// Additional response headers.
    package var headers: HTTPFields

    public init(_ code: ProblemCode, _ detail: String? = nil, _ members: [JSONValue.Member] = []) {
        self.code = code
        self.detail = detail ?? code.explanation
        self.members = members
        headers = [:]
    }

    package static let typePrefix = "https://e164.space/problems/"
    package static let mediaType = "application/problem+json"

    /// Builds the HTTP response. `now` is the node's current time, used for `Retry-After`.
    package func response(now: Timestamp? = nil) -> Response {
        var writer = JSONWriter(capacity: 256)
        writer.beginObject()
        writer.member("type", Self.typePrefix + code.rawValue)
        writer.member("title", code.title)
        writer.member("status", code.status.code)
        writer.member("code", code.rawValue)
        writer.member("detail", detail)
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

    /// Returns `Retry-After` in whole seconds, rounded up. The `until` member has the exact time.
    private func secondsToWait(_ now: Timestamp?) -> UInt64 {
        if let retryAt, let now, retryAt > now {
            return (retryAt.millisecondsSinceEpoch - now.millisecondsSinceEpoch + 999) / 1_000
        }
        // A full disk lasts until an operator frees space, so clients should wait longer. Other conditions are brief,
        // or another node can serve the request.
        return code == .diskFull ? 60 : 1
    }

    package func writeMembers(to writer: inout JSONWriter) {
        for member in members {
            writer.name(member.name)
            writer.value(member.value)
        }
    }
}
