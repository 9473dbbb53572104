/// Resolves a block request: the registry grants or refuses it, or the carrier withdraws it.
///
/// The block itself is granted beforehand with `PutBlock`.
package struct AnswerBlockRequest: Sendable {
    package enum Resolution: Hashable, Sendable {
        case grant(BlockPrefix)
        case refuse(reason: String)
        case withdraw
    }

    package var context: CommandContext
    package var answer: Resolution

    package init(context: CommandContext, answer: Resolution) {
        self.context = context
        self.answer = answer
    }

    private var operation: Operation { answer == .withdraw ? .requestBlock : .manageBlocks }

    /// Decides the outcome from the request's current record and version (`nil` and 0 if it has no record).
    package func decide(current: BlockRequestRecord?, version: UInt64) -> Decision<BlockRequestRecord> {
        var digest = context.digest(of: operation)
        digest.combine("\(answer)")
        return context.decideOnce(operation, digest, in: current, version: version) { () throws(Refusal) in
            guard let current else {
                throw context.denial(of: operation, resource: .init(ocn: context.caller.ocn)) ?? .notFound
            }
            try refuse(refusal(by: current) ?? context.mismatch(with: version))
            var record = current
            switch answer {
            case .grant(let block):
                record.state = .granted
                record.block = block
            case .refuse(let reason):
                record.state = .refused
                record.reason = reason
            case .withdraw: record.state = .withdrawn
            }
            return .write(record)
        }
    }

    /// Returns the reason that the block request cannot be resolved as specified, if any.
    package func refusal(by current: BlockRequestRecord) -> Refusal? {
        if let denial = context.denial(of: operation, resource: .init(ocn: current.ocn)) {
            return denial
        }
        guard current.state == .open else {
            return .invalid("state", current.state.rawValue, "must be open; this request has already been resolved")
        }
        if case .grant(let block) = answer, block.numbers.lowerBound.callingCode != current.area.countryCode {
            return .invalid("block", block.written, "must be under +\(current.area.countryCode), as requested")
        }
        if case .refuse(let reason) = answer,
            let problem = FieldText.problem(in: reason, length: 1...1_000, allowsLines: true)
        {
            return .invalid("reason", reason, problem)
        }
        return nil
    }
}
