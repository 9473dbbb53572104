/// The first bytes of each kind of note, with the layout of the rest. A node's background work keeps its progress in
/// notes, which no other node reads and no rebuild of the index touches.
///
/// Format 1 has them among the index rows, so no prefix may be the start of an `IndexPrefix`, or the reverse.
package enum NotePrefix: String, CaseIterable, Sendable {
    /// See `ThousandCount`: the counts of a thousand numbers.
    case thousandCount = "eT"
    /// `position`: how much of this store's replication log those counts cover.
    case countedThrough = "eC"
    /// `node " " keys " " position`: how much of this store's replication log `Resealer` has covered.
    case handedOver = "eO"
    /// `node " " charter " " position`: how far `SealingPass` has come in the log.
    case sealedThrough = "eS"
    /// `node`: `SealingPass` may have replaced rows that are still in the files.
    case unpurged = "eP"
    /// `position`: how much of this store's replication log has no webhook event left to send.
    case finishedEvents = "eW"
    /// Nothing follows: `PortOrders.copyOpenOrdersOnce` is done.
    case copiedOrders = "eD"

    package var bytes: [UInt8] { Array(rawValue.utf8) }

    /// Returns the prefix followed by `text`.
    func note(_ text: String) -> [UInt8] { bytes + text.utf8 }
}
