import Numbering
import Replication
import Wire

extension Registers {
    /// The records of a block's numbers, in ascending order.
    func scan(numbersIn block: BlockPrefix) -> Scan<[ScannedRegister]> {
        Scan(self, from: block.keyBeforeNumbers) { view, last, limit in
            let page = view.scan(prefix: block.keyPrefix, after: last, limit: limit)
            // Numbers of another length can lie between those of the block.
            let own = page.filter { RegisterKeys.number($0.key).map(block.contains) ?? false }
            return (
                own, page.count, page.count < limit || block.ends(before: page.last?.key) ? nil : .some(page.last?.key)
            )
        }
    }
}

extension LocalView {
    /// Whether a block may have numbers with records.
    func hasNumbers(in block: BlockPrefix) -> Bool {
        !block.ends(before: scan(prefix: block.keyPrefix, after: block.keyBeforeNumbers, limit: 1).first?.key)
    }
}

extension BlockPrefix {
    fileprivate var keyPrefix: String { RegisterKeys.numberPrefix(numbers.commonDigits) }

    /// The key after which a scan reaches the block's first number.
    fileprivate var keyBeforeNumbers: RegisterKey? { numbers.lowerBound.advanced(by: -1).map { RegisterKeys.key($0) } }

    /// Whether a scan that has reached this key is past the block.
    fileprivate func ends(before key: RegisterKey?) -> Bool {
        key.map { RegisterKeys.key(numbers.upperBound) < $0 } ?? true
    }
}
