import Formats
import Numbering

extension JSONWriter {
    /// Writes `waitingFor`, the nodes that have not yet acknowledged a two-phase deactivation. Writes nothing if none
    /// is in progress.
    mutating func waitingFor(_ closing: Closing?, voters: [UInt16]) {
        guard let closing else { return }
        let first = closing.waitingFor(.confirm, voters: voters)
        let nodes = first.isEmpty ? closing.waitingFor(.fence, voters: voters) : first
        name("waitingFor")
        beginArray()
        for node in nodes { value(.number("\(node)")) }
        endArray()
    }
}
