import Numbering

/// An entry's place in the queue: what needs the reader comes first, then the next deadline, and then closed ports from
/// the newest. As a cursor, it keeps a page from shifting when other entries come and go.
package struct PortQueuePosition: Comparable, Sendable, CustomStringConvertible {
    /// 0 if the reader has a task, and otherwise 1.
    private let rank: UInt64
    private let deadline: UInt64
    private let number: UInt64
    /// The ID of an order or a reversal, which can start with the same number as another.
    private let id: String

    init(of entry: PortEntry) {
        rank = entry.task == nil ? 1 : 0
        deadline = entry.deadline?.millisecondsSinceEpoch ?? .max - entry.changedAt.millisecondsSinceEpoch
        number = entry.numbers.first?.value ?? 0
        switch entry.subject {
        case .number: id = ""
        case .order(let own), .reversal(let own): id = own.uuid
        }
    }

    /// Parses the format that `description` produces.
    package init?(_ text: String) {
        let parts = text.split(separator: ".", omittingEmptySubsequences: false).map(String.init)
        guard parts.count == 4, let rank = UInt64(parts[0]), let deadline = UInt64(parts[1]),
            let number = UInt64(parts[2]),
            parts[3].isEmpty || Identifier(uuid: parts[3]) != nil
        else { return nil }
        (self.rank, self.deadline, self.number, id) = (rank, deadline, number, parts[3])
    }

    package var description: String { "\(rank).\(deadline).\(number).\(id)" }

    package static func < (one: Self, other: Self) -> Bool {
        (one.rank, one.deadline, one.number, one.id) < (other.rank, other.deadline, other.number, other.id)
    }
}
