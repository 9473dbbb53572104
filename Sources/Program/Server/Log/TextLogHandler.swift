import Logging

/// Writes each event as one human-readable line.
///
/// The library's handler formats its metadata on every change, which means on every request, although few requests are
/// logged.
struct TextLogHandler: LogHandler {
    private let handler: StreamLogHandler
    var logLevel = Logger.Level.info
    var metadata: Logger.Metadata = [:]
    var metadataProvider: Logger.MetadataProvider?

    init(label: String) {
        handler = StreamLogHandler.standardError(label: label)
    }

    subscript(metadataKey key: String) -> Logger.Metadata.Value? {
        get { metadata[key] }
        set { metadata[key] = newValue }
    }

    func log(event: LogEvent) {
        var handler = handler
        handler.metadata = metadata
        handler.metadataProvider = metadataProvider
        handler.log(event: event)
    }
}
