import Replication

/// Assigns an index to each register in a simulation run, so that the checkers can use arrays.
struct KeyTable {
    private let keys: [RegisterKey]

    /// The last four digits of the key of register 0.
    private static let first = 1_000
    /// The last five digits of the first number of the first range.
    private static let firstNumber = 50_000
    /// The first epoch whose membership is stored in a register. Epoch 1 has no membership register.
    private static let firstEpoch: UInt32 = 2
    private static let epochs = 200

    /// - Parameters:
    ///   - count: The number of registers, at most 49,000.
    ///   - areBlocks: Whether to use thousands-blocks instead of numbers, with a CO code in place of every fourth
    ///     block. Using blocks limits `count` to 1,000.
    init(count: Int, areBlocks: Bool) {
        precondition(count <= (areBlocks ? 1 : 49) * KeyTable.first, "the last digits number the registers")
        self.count = count
        let numbers = (KeyTable.first..<KeyTable.first + count).map { digits in
            guard areBlocks else { return RegisterKey("n121255\(KeyTable.firstNumber + digits)") }
            return RegisterKey(digits % 4 == 0 ? "b120\(digits)" : "b1201\(digits / 10)-\(digits % 10)")
        }
        keys = numbers + (0..<KeyTable.epochs).map { Membership.key(KeyTable.firstEpoch + UInt32($0)) }
    }

    /// The count of number or block registers. The membership registers are indexed after the number or block
    /// registers.
    let count: Int

    /// The count of all registers, including the membership registers.
    var total: Int { keys.count }

    subscript(index: Int) -> RegisterKey { keys[index] }

    /// Derives a register's index from the last digits of its key. Hashing the key of every message would cost
    /// more than checking the message.
    func index(of key: RegisterKey) -> Int {
        if key.kind == "e" { return index(ofEpoch: key) }
        let isNumber = key.kind == "n"
        var number = isNumber ? -KeyTable.firstNumber : 0
        var place = 1
        for digit in key.text.utf8.reversed().lazy.filter({ $0 != UInt8(ascii: "-") }).prefix(isNumber ? 5 : 4) {
            number += Int(digit &- 0x30) * place
            place *= 10
        }
        return number - KeyTable.first
    }

    private func index(ofEpoch key: RegisterKey) -> Int {
        guard let epoch = UInt32(key.text.dropFirst()), epoch < UInt32(KeyTable.epochs) else {
            preconditionFailure("a run has few epochs")
        }
        return count + Int(epoch - KeyTable.firstEpoch)
    }
}
