import Logging

/// How a node writes its log to standard error.
public enum LogFormat: String, CaseIterable, Sendable {
    /// Human-readable: time, level, metadata and message.
    case text
    /// Machine-readable: one object per line.
    case json

    /// Applies to all loggers created afterward. Call it once per process.
    func bootstrap() {
        switch self {
        case .text: LoggingSystem.bootstrap { TextLogHandler(label: $0) }
        case .json: LoggingSystem.bootstrap { JSONLogHandler(label: $0) }
        }
    }
}
