import Numbering
import Testing

/// Two-phase deactivation of OCNs, area codes, and blocks.
struct DeactivationTests {
    private static let voters: [UInt16] = [1, 2, 3]

    private func context(_ id: String, node: UInt16 = 7) -> CommandContext {
        var context = Fixture.context(known(RequestID(id), "r"), Fixture.administrator)
        context.node = node
        return context
    }

    private func advance(_ step: DeactivationStep, _ node: UInt16, began: UInt64 = 2) -> AdvanceDeactivation {
        AdvanceDeactivation(
            context: context("step-\(node)", node: node),
            operation: .manageOCNs,
            began: began,
            step: step,
            voters: Self.voters,
            epoch: 1
        )
    }

    private func put(_ isActive: Bool, _ id: String, ifMatch: UInt64? = nil) -> PutOCN {
        var draft = OCNDraft()
        draft.isActive = isActive
        var context = context(id)
        context.expectedVersion = ifMatch
        return PutOCN(context: context, ocn: Fixture.verizon, draft: draft, mustExist: true)
    }

    private func deactivation() throws -> OCNRecord {
        try #require(put(false, "off").decide(current: Fixture.ocnRecord(Fixture.verizon), version: 1).written)
    }

    @Test(
        "A deactivated OCN stops getting numbers at once, and is inactive once every voter completes both phases"
    )
    func steps() throws {
        var record = try deactivation()
        #expect(!record.isActive)
        #expect(record.deactivation == Deactivation(began: 2))
        var version: UInt64 = 2
        for step in DeactivationStep.allCases {
            for node in [2, 1, 3] as [UInt16] {
                #expect(record.deactivation?.next(for: node, voters: Self.voters) == step)
                let command = advance(step, node)
                record = try #require(command.decide(current: record, version: version).written)
                version += 1
                if record.deactivation != nil {
                    #expect(command.decide(current: record, version: version).repeated == record)
                }
            }
        }
        #expect(record.deactivation == nil)
        #expect(!record.isActive)
        // The nodes' acknowledgments do not evict client requests from the request ring.
        #expect(record.requests.entries.map(\.request.id.text) == ["off"])
        #expect(put(false, "off").decide(current: record, version: version).repeated == record)
    }

    @Test("No node fences until all nodes have confirmed")
    func order() throws {
        var record = try deactivation()
        record = try #require(advance(.confirm, 1).decide(current: record, version: 2).written)
        #expect(record.deactivation?.next(for: 1, voters: Self.voters) == nil)
        #expect(advance(.fence, 1).decide(current: record, version: 3).repeated == record)
        #expect(record.deactivation?.waitingFor(.confirm, voters: Self.voters) == [2, 3])
    }

    @Test("An acknowledgment of an earlier deactivation does not count for a later one")
    func restarted() throws {
        let first = try deactivation()
        let active = try #require(put(true, "on").decide(current: first, version: 2).written)
        #expect(active.isActive)
        #expect(active.deactivation == nil)
        let second = try #require(put(false, "off-2").decide(current: active, version: 3).written)
        #expect(second.deactivation == Deactivation(began: 4))
        #expect(advance(.confirm, 1, began: 2).decide(current: second, version: 4).refusal == .notFound)
        #expect(
            advance(.confirm, 1, began: 4).decide(current: second, version: 4).written?.deactivation?.confirmed == [1]
        )
    }

    @Test("Other updates to an OCN do not affect a deactivation in progress")
    func edited() throws {
        var record = try deactivation()
        record = try #require(advance(.confirm, 1).decide(current: record, version: 2).written)
        var draft = OCNDraft()
        draft.company = "Other"
        let edit = PutOCN(context: context("edit"), ocn: Fixture.verizon, draft: draft)
        let edited = try #require(edit.decide(current: record, version: 3).written)
        #expect(edited.deactivation == Deactivation(began: 2, confirmed: [1]))
        #expect(edited.company == "Other")
    }

    @Test("Only the registry itself can acknowledge a deactivation")
    func denied() throws {
        var command = advance(.confirm, 1)
        command.context.caller = Fixture.carrier()
        let record = try deactivation()
        #expect(command.decide(current: record, version: 2).refusal?.code == "denied")
    }

    @Test("Two different changes to a record with the same request ID are not treated as one request")
    func digest() throws {
        let record = try deactivation()
        var other = put(false, "off")
        other.draft.company = "Other"
        #expect(other.decide(current: record, version: 2).refusal == .requestIDReused(.manageOCNs))
        // A retry is still recognized after other changes to the record.
        let active = try #require(put(true, "on").decide(current: record, version: 2).written)
        #expect(put(false, "off").decide(current: active, version: 3).repeated == active)
    }

    @Test("Closing an area code and transferring a block use the same two phases")
    func others() throws {
        var draft = AreaCodeDraft()
        draft.status = .open
        draft.kind = .geographic
        var area = PutAreaCode(context: context("a"), areaCode: "1-212", draft: draft, policy: NumberingPolicy())
        let open = try #require(area.decide(current: nil, version: 0).written)
        #expect(open.deactivation == nil)
        area.context = context("b")
        area.draft.status = .closed
        #expect(area.decide(current: open, version: 1).written?.deactivation == Deactivation(began: 2))
        let new = try #require(area.decide(current: nil, version: 0).written)
        #expect(new.deactivation == nil, "nobody could allocate in it before")
    }

    // MARK: - Blocks

    private func block(
        _ purpose: PutBlock.Purpose,
        holder: OCN?,
        _ id: String = "block",
        isFenced: Bool = true
    ) -> PutBlock {
        PutBlock(
            context: context(id),
            prefix: "1212234-1",
            purpose: purpose,
            holder: holder,
            holderRecord: holder.map { Fixture.ocnRecord($0) },
            areaCode: Fixture.open,
            policy: NumberingPolicy(),
            isFenced: isFenced
        )
    }

    private func held(by holder: OCN?) -> BlockRecord {
        BlockRecord(prefix: "1212234-1", holder: holder, provenance: Fixture.provenance())
    }

    @Test("A block can be granted only if it is unheld or the recipient already holds it")
    func grant() {
        let grant = block(.grant, holder: Fixture.verizon)
        #expect(grant.decide(current: nil, version: 0).written?.deactivation == Deactivation(began: 1))
        #expect(grant.decide(current: held(by: nil), version: 1).written?.holder == Fixture.verizon)
        #expect(grant.decide(current: held(by: Fixture.verizon), version: 1).written?.deactivation == nil)
        #expect(grant.decide(current: held(by: Fixture.telnyx), version: 1).refusal == .blockHeldBy(Fixture.telnyx))
    }

    @Test("Only a held block can be transferred, donated, or reclaimed")
    func unheld() {
        for command in [
            block(.transfer, holder: Fixture.telnyx), block(.donate(inUse: 0), holder: nil),
            block(.reclaim, holder: nil),
        ] {
            #expect(command.decide(current: held(by: nil), version: 1).refusal == .blockNotHeld)
            #expect(command.decide(current: nil, version: 0).refusal == .blockNotHeld)
            let written = command.decide(current: held(by: Fixture.verizon), version: 1).written
            #expect(written?.holder == command.holder)
            #expect(written?.deactivation == Deactivation(began: 2))
        }
    }

    @Test("A block can be donated with at most 10% of its numbers in use, and reclaimed at any utilization")
    func contamination() {
        let current = held(by: Fixture.verizon)
        #expect(block(.donate(inUse: 100), holder: nil).decide(current: current, version: 1).written != nil)
        #expect(
            block(.donate(inUse: 101), holder: nil).decide(current: current, version: 1).refusal
                == .contaminated(inUse: 101, limit: 100)
        )
        #expect(PutBlock.contaminationLimit(of: "1212234") == 1000)
        #expect(block(.reclaim, holder: nil).decide(current: current, version: 1).written != nil)
    }

    @Test("No number is allocated from a block during a transfer, and other carriers are told its next holder")
    func changing() {
        let facts = CodeFacts(areaCode: Fixture.open, blockHolder: Fixture.verizon, isBlockChanging: true)
        #expect(Fixture.allocation(facts: facts).decide(current: nil, version: 0).refusal == .blockChanging)
        let other = Fixture.allocation(
            Fixture.context("x", Fixture.carrier(Fixture.telnyx)),
            to: Fixture.telnyx,
            facts: facts
        )
        #expect(other.decide(current: nil, version: 0).refusal == .blockHeldBy(Fixture.verizon))
        let pool = CodeFacts(areaCode: Fixture.open, isBlockChanging: true)
        #expect(Fixture.allocation(facts: pool).decide(current: nil, version: 0).refusal == .blockChanging)
    }

    @Test("Importing a block list does not wait for other nodes")
    func lists() {
        #expect(
            block(.correction, holder: Fixture.verizon, isFenced: false).decide(current: nil, version: 0).written?
                .deactivation == nil
        )
    }
}
