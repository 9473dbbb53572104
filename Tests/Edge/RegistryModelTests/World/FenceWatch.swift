import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Synchronization
import Wire

/// Notes the writes that give a carrier a number, a port-in or a block while no deactivation would wait for them.
final class FenceWatch: Sendable {
    private let state = Mutex<(carriers: [RegisterKey: Set<OCN>], unfenced: [String])>(([:], []))

    init(_ fixture: RegistryFixture) {
        fixture.registers.observe(kinds: [RegisterKind.number.letter, RegisterKind.block.letter]) {
            [weak records = fixture.registry.records] key, accepted in
            guard let (carriers, operation) = try? Self.claims(in: accepted.version.content, of: key) else { return }
            // A merger claims both of its carriers instead.
            let isFenced = records?.isDeciding == true || operation == .mergeCarriers
            self.state.withLock { state in
                let present = Set(carriers.compactMap(\.self))
                let former = state.carriers.updateValue(present, forKey: key) ?? []
                if !isFenced, !present.isSubset(of: former) { state.unfenced.append(operation.rawValue) }
            }
        }
    }

    /// Returns the operations of such writes since the last call.
    func takeUnfenced() -> [String] { state.withLock { exchange(&$0.unfenced, with: []) } }

    private static func claims(in content: [UInt8], of key: RegisterKey) throws -> ([OCN?], Numbering.Operation) {
        guard RegisterKeys.kind(of: key) == .number else {
            let block = try BlockRecord(decoding: content)
            return ([block.holder], block.provenance.operation)
        }
        let number = try NumberRecord(decoding: content)
        return ([number.ocn, number.port?.isOpen == true ? number.port?.gaining : nil], number.provenance.operation)
    }
}
