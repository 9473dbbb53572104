import Paxos
import Replication
import Synchronization

/// Gives every read barrier in progress a copy of the log pages that arrive.
final class TailPages: Sendable {
    typealias Delivery = (page: MergePage, from: NodeID)

    private let last = Atomic(0)
    private let mailboxes = Mutex<[Int: [Delivery]]>([:])

    func open() -> Int {
        let mailbox = last.add(1, ordering: .relaxed).newValue
        mailboxes.withLock { $0[mailbox] = [] }
        return mailbox
    }

    func close(_ mailbox: Int) { mailboxes.withLock { $0[mailbox] = nil } }

    func deliver(_ page: MergePage, from node: NodeID) {
        mailboxes.withLock { $0 = $0.mapValues { $0 + [(page, node)] } }
    }

    func take(_ mailbox: Int) -> [Delivery] { mailboxes.withLock { $0.updateValue([], forKey: mailbox) ?? [] } }
}
