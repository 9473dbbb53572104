import Paxos
import Replication
import Testing

@Suite("Anti-entropy partners")
struct AuditPartnersTests {
    @Test("Each node asks two peers, is asked by two, and rotates through all", arguments: 1...9, 0...3)
    func inTurn(size: Int, first: Int) {
        let nodes: [NodeID] = (1...size).map { NodeID(UInt16(3 * $0)) }
        func partners(of node: NodeID, _ pass: Int) -> [NodeID] {
            AuditPartners.of(node, among: nodes.filter { $0 != node }, pass: pass)
        }
        for node in nodes {
            let askers: [NodeID] = nodes.filter { partners(of: $0, first).contains(node) }
            let met: [NodeID] = (first..<first + size / 2).flatMap { partners(of: node, $0) }
            #expect(Set(partners(of: node, first)).count == min(2, size - 1))
            #expect(askers.count == min(2, size - 1))
            #expect(Set(met) == Set(nodes).subtracting([node]))
        }
    }
}
