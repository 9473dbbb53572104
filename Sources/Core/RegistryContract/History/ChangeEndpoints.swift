import Numbering

/// The endpoints for the change feed and snapshots.
public struct ChangeEndpoints: EndpointGroup {
    public let list = Endpoint<Void, API.ChangeQuery, API.ChangePage>(
        .get, "/v1/changes", "Follow the change feed, by page or as a stream", .servedWhenBehind,
        media: [
            Media(
                "text/event-stream", of: API.StreamEvent.self,
                """
                Server-sent events. An event's ID is a cursor, its type is the kind of change, and its data is a \
                Change. Two other types have a FeedRestart as their data: `restart` says that every record will be \
                sent again, and `stale`, if asked for, that the stream ends because the node is not current.
                """
            )
        ],
        headers: [
            // A request for a page ignores the header, so the document can't promise that a malformed one is refused.
            Member(
                "Last-Event-ID", optional: .text,
                "The cursor to resume a stream from. It overrides `after`, and only streams use it."
            )
        ], scope: .needs(.readChanges)
    )
    public let snapshot = Endpoint<Void, API.SnapshotQuery, API.Unparsed>(
        .get, "/v1/snapshots/latest", "Download all records as a compressed file",
        media: [
            Media(
                "application/gzip", of: API.SnapshotLine.self,
                "In the ndjson format, the first line is a SnapshotHeader and every other line is a Change."
            )
        ],
        responseHeaders: ["Changes-Cursor": "The change feed's cursor to continue from."], scope: .needs(.readChanges)
    )
}
