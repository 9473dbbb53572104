import Compression
import Formats
import HTTPTypes
import Hummingbird
import NIOCore
import Numbering
import Registry

/// `/v1/snapshots/latest`: all records as one packed file, and where in the changes to go on from.
///
/// It is made while it is read: nothing lies on the node's disk, and a look-up server elsewhere begins with what is true now.
struct SnapshotController: Sendable {
    let changes: Changes
    let writer: ChangeWriter
    let callRoutes: Routes
    let configuration: APIConfiguration

    var routes: [Route] {
        [
            Route(
                .get,
                "/v1/snapshots/latest",
                .apiKey,
                "Get all records as a packed file",
                APIOperation(
                    query: [
                        .choice(
                            "format",
                            SnapshotFormat.self,
                            "Lines of JSON as in the changes, or NPAC's download file of ported numbers."
                        )
                    ],
                    answers: [.init(status: .ok, contents: [("application/gzip", nil)])]
                ),
                handle: latest
            )
        ]
    }

    /// Records of one piece, which is packed by itself.
    private static let pieceSize = 1_000

    private func latest(_ call: APIRequest) async throws(Problem) -> Response {
        let caller = try call.identifiedCaller()
        let format: SnapshotFormat = try call.query(["format"]).choice("format") ?? .ndjson
        guard callRoutes.isReady else { throw Problem(.notReady, "another node may answer") }
        // Before the first record is read: what changes meanwhile comes again, and nothing is missed.
        let start = try await changes.list(from: .latest, limit: 1, caller: caller).get()
        let body = ResponseBody { output in
            if let heading = format.heading(start) { try await output.write(Self.packed(heading)) }
            var place = Changes.Start.beginning
            while true {
                let answer = await changes.list(
                    from: place,
                    kinds: format.kinds,
                    limit: Self.pieceSize,
                    caller: caller
                )
                // A file that ends too early is no whole one, and its reader notices.
                guard case .done(let page, _) = answer else { throw SnapshotEnded() }
                let text = text(of: page, format, caller)
                if text.readableBytes > 0 { try await output.write(Self.packed(text)) }
                guard page.hasMore else { break }
                // Many pages may pass without a write, which is where a cancellation would show.
                try Task.checkCancellation()
                place = .cursor(page.next)
            }
            try await output.finish(nil)
        }
        let name = "e164-\(start.asOf.description.prefix(10)).\(format.rawValue).gz"
        return Response(
            status: .ok,
            headers: [
                .contentType: "application/gzip", .cacheControl: "no-store", .changesCursor: start.next.description,
                .contentDisposition: "attachment; filename=\"\(name)\"",
            ],
            body: body
        )
    }

    /// The node can't read on, as when it is stopped.
    private struct SnapshotEnded: Error {}

    private func text(of page: ChangePage, _ format: SnapshotFormat, _ caller: Caller) -> ByteBuffer {
        switch format {
        case .ndjson:
            var lines = JSONWriter(capacity: page.changes.count * 800)
            for change in page.changes {
                writer.write(change, to: &lines, caller: caller, now: page.asOf)
                lines.endLine()
            }
            return lines.buffer
        case .npac:
            var lines = ByteBuffer()
            for case .number(let entry) in page.changes.map(\.content) {
                let route = callRoutes.route(of: entry.record.number)
                if let line = NPACRecord(entry, route) { lines.writeString(line.text) }
            }
            return lines
        }
    }

    private static func packed(_ text: ByteBuffer) -> ByteBuffer {
        ByteBuffer(bytes: Gzip.member(Array(text.readableBytesView)))
    }
}

/// How a snapshot is written.
enum SnapshotFormat: String, CaseIterable, Sendable {
    /// A line says where to go on; then a line for each record, as in the changes.
    case ndjson
    case npac

    /// What whoever answers for numbers has to know: nothing of keys, accounts and sessions.
    var kinds: Set<RegistryChange.Kind> {
        switch self {
        case .ndjson: [.number, .block, .areaCode, .ocn]
        case .npac: [.number]
        }
    }

    func heading(_ start: ChangePage) -> ByteBuffer? {
        guard self == .ndjson else { return nil }
        var line = JSONWriter(capacity: 256)
        line.beginObject()
        line.member("cursor", start.next.description)
        line.member("asOf", start.asOf)
        line.endObject()
        line.endLine()
        return line.buffer
    }
}

extension HTTPField.Name {
    /// Where in the changes to go on after a snapshot.
    static let changesCursor = HTTPField.Name.known("Changes-Cursor")
}
