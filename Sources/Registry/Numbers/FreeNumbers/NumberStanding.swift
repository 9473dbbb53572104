import Numbering
import Wire

/// Decodes only whether a number is taken, because a search examines thousands of records.
package struct NumberStanding {
    /// The number's state and when that state expires, or `nil` if the record is unreadable.
    private let standing: (state: NumberState, until: Timestamp?)?

    package init(_ content: [UInt8]) {
        standing = try? RecordCodec.decodeStanding(content)
    }

    /// Whether the number is available at the given time. A number whose record is unreadable counts as unavailable.
    package func isAvailable(at now: Timestamp) -> Bool {
        switch standing?.state {
        case .available: true
        case .reserved, .aging: standing?.until.map { $0 <= now } ?? false
        case .assigned, .suspended, .intermediate, .administrative, .quarantined, nil: false
        }
    }
}
