import Compression
import Formats
import HTTPTypes
import Hummingbird
import NIOCore
import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/snapshots/latest`: all records as one compressed file, with the change feed cursor to resume from.
///
/// The file is generated as it is downloaded. It uses no disk space on the node, and a remote lookup server starts with
/// current data.
struct SnapshotController: Controller {
    let registry: Registry
    let configuration: APIConfiguration

    var feed: ClusterFeed { ClusterFeed(registry, configuration) }
    var handlers: [Handler] { [Handler(API.v1.changes.snapshot, latest)] }

    /// The number of records per chunk. Each chunk is compressed separately.
    private static let pieceSize = 500

    private func latest(_ call: APIRequest, _ query: Model<API.SnapshotQuery>) async throws -> Reply<API.Unparsed> {
        let caller = try call.identifiedCaller()
        let format = query.format
        guard routes.isReady else { throw Problem.notServing(routes) }
        // Get the cursor before reading any record, so that concurrent changes are repeated rather than missed.
        let start = try await feed.list(from: .latest, limit: 1, caller: caller)
        let body = Hummingbird.ResponseBody { output in
            if let heading = format.heading(start, of: feed.cluster) { try await output.write(Self.packed(heading)) }
            var lineCount = 0
            var pauses = 0
            var page = try await self.page(from: .beginning, format, caller)
            while true {
                let isLast = !page.hasMore && page.position >= start.position
                if !isLast, !page.hasMore {
                    // The cursor can be ahead of this node's disk, and the feed will not repeat what lies in between.
                    pauses += 1
                    guard pauses <= 500 else { throw SnapshotEnded() }
                    try await Task.sleep(for: .milliseconds(20))
                }
                // The next page is read while this one is written and compressed.
                let place = Changes.Start.cursor(page.next)
                async let next = isLast ? nil : self.page(from: place, format, caller)
                let text = text(of: page, format, caller, lineCount: &lineCount)
                // Even an empty chunk is sent, because a proxy ends a response that stays silent.
                try await output.write(Self.packed(text))
                guard let following = try await next else { break }
                page = following
            }
            try await output.finish(nil)
        }
        let name = "e164-\(start.asOf.description.prefix(10)).\(format.rawValue).gz"
        let headers: HTTPFields = [
            .contentType: "application/gzip", .cacheControl: "no-store", .changesCursor: start.next.description,
            .contentDisposition: "attachment; filename=\"\(name)\"",
        ]
        return Reply(raw: Response(status: .ok, headers: headers, body: body))
    }

    /// Throws if the read fails, which aborts the download, so that the client can tell that the file is incomplete.
    private func page(
        from place: Changes.Start,
        _ format: API.SnapshotQuery.Format,
        _ caller: Caller
    ) async throws -> ChangePage {
        try await feed.list(from: place, kinds: format.kinds, limit: Self.pieceSize, caller: caller)
    }

    /// The error thrown when this node's disk doesn't reach a snapshot's cursor in time.
    private struct SnapshotEnded: Error {}

    /// Returns one page of the file. `lineCount` counts the lines of an NPAC file, which uses it for their IDs.
    private func text(
        of page: ChangePage,
        _ format: API.SnapshotQuery.Format,
        _ caller: Caller,
        lineCount: inout Int
    ) -> ArraySlice<UInt8> {
        switch format {
        case .ndjson:
            var lines = JSONWriter(capacity: page.changes.count * 1_024)
            let feed = feed
            for change in page.changes {
                feed.write(change, to: &lines, caller: caller, now: page.asOf)
                lines.endLine()
            }
            return lines.output
        case .npac:
            var lines: ArraySlice<UInt8> = []
            for case .number(let entry) in page.changes.map(\.content) {
                guard let exception = routes.exception(for: entry.record.number),
                    let line = NPACRecord(exception, id: lineCount + 1)
                else { continue }
                lineCount += 1
                lines += line.text.utf8
            }
            return lines
        }
    }

    private static func packed(_ text: ArraySlice<UInt8>) -> ByteBuffer { ByteBuffer(bytes: Gzip.member(text)) }
}

extension API.SnapshotQuery.Format {
    /// The record kinds that a lookup server needs. Excludes API keys, accounts and sessions.
    fileprivate var kinds: Set<RegistryChange.Kind> {
        switch self {
        case .ndjson: [.number, .block, .areaCode, .ocn]
        case .npac: [.number]
        }
    }

    fileprivate func heading(_ start: ChangePage, of cluster: String?) -> ArraySlice<UInt8>? {
        guard self == .ndjson else { return nil }
        let header = Model<API.SnapshotHeader> {
            $0.cursor = start.next.description
            if let cluster { $0.cluster = cluster }
            $0.asOf = start.asOf
        }
        return header.json.bytes[...] + [0x0A]
    }
}

extension HTTPField.Name {
    /// The header that carries the change feed cursor to resume from after a snapshot.
    static let changesCursor = HTTPField.Name.known("Changes-Cursor")
}
