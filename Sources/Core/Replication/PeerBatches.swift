import Paxos

/// Sorts what the replica sends into one batch for each peer.
///
/// While clients follow each other closely, what can wait does, until something else goes that way or the next tick comes. So the
/// word that one number is chosen leaves with the ACCEPT of the next, and a voter that no quorum waits for flushes once for several.
/// After a pause everything leaves at once.
package struct PeerBatches {
    package typealias Sender = (_ messages: [PeerMessage], _ node: NodeID) -> Void

    private struct Batch {
        let node: NodeID
        var messages: [PeerMessage] = []
        var isDue = false
    }

    /// What counts as closely, in microseconds.
    private static let closely: UInt64 = 3_000
    /// So many are worth a frame.
    private static let plenty = 256

    private var batches: [Batch] = []
    /// When the last ACCEPT left, or the last read: a client that reads and then writes is not two.
    private var lastAccept: Moment?
    private var lastRead: Moment?
    private var isBusy = false

    package init() {}

    package mutating func send(_ sends: [Effects.Send], now: Moment, by sender: Sender) {
        guard !sends.isEmpty else { return }
        let isClose = { (last: Moment?) in last.map { now < $0.advanced(byMicroseconds: Self.closely) } ?? false }
        let follows = (accept: isClose(lastAccept), read: isClose(lastRead))
        for send in sends {
            let node = send.to
            let place = batches.indices.first { batches[$0].node == node } ?? batches.count
            if place == batches.count { batches.append(Batch(node: node)) }
            if batches[place].messages.isEmpty { batches[place].messages.reserveCapacity(sends.count / batches.count) }
            batches[place].messages.append(send.message)
            if case .accept = send.message { (isBusy, lastAccept) = (follows.accept, now) }
            if case .read = send.message { (isBusy, lastRead) = (follows.read, now) }
            if !(send.canWait && isBusy) { batches[place].isDue = true }
        }
        for place in batches.indices where batches[place].isDue || batches[place].messages.count >= Self.plenty {
            send(at: place, by: sender)
        }
    }

    /// Sends what has waited.
    package mutating func flush(by sender: Sender) {
        for place in batches.indices where !batches[place].messages.isEmpty { send(at: place, by: sender) }
    }

    private mutating func send(at place: Int, by sender: Sender) {
        let batch = batches[place]
        batches[place] = Batch(node: batch.node)
        sender(batch.messages, batch.node)
    }
}
