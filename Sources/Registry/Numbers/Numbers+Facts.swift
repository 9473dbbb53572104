import Numbering
import Wire

extension Numbers {
    /// Returns the reference data for a number's area code and block.
    func facts(about number: TelephoneNumber) -> CodeFacts {
        guard let block = BlockPrefix.thousandsBlock(of: number) else {
            return records.tables.rangeFacts(about: number)
        }
        return facts(about: block)
    }

    /// Returns the facts shared by all numbers in a thousands-block. Costs two store lookups.
    func facts(about block: BlockPrefix) -> CodeFacts {
        CodeFacts(
            areaCode: records.tables.areaCode(of: block.numbers.lowerBound),
            thousandsBlock: blockRecord(block),
            wholeCode: blockRecord(block.wholeCode)
        )
    }

    /// Returns the reason that no carrier can get an available number, if there is one.
    func refusalToAnyCarrier(of number: TelephoneNumber, facts: CodeFacts) -> Refusal? {
        let policy = policy
        return policy.refusal(of: number, facts: facts) ?? policy.refusalByBlock(of: number, facts: facts)
    }

    private func blockRecord(_ prefix: BlockPrefix) -> BlockRecord? {
        records.block(RegisterKeys.key(prefix))?.record
    }

    /// Behaves like `facts(about:)`, but uses `known` to look up each block only once.
    func facts(about number: TelephoneNumber, knowing known: inout [BlockPrefix: CodeFacts]) -> CodeFacts {
        guard let block = BlockPrefix.thousandsBlock(of: number) else { return self.facts(about: number) }
        if let facts = known[block] { return facts }
        let facts = facts(about: block)
        known[block] = facts
        return facts
    }
}
