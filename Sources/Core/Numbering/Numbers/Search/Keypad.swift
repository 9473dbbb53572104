/// The letters on a telephone keypad.
///
/// Source: ITU-T E.161, option A.
package enum Keypad {
    /// Returns the key, 0...9, for a digit or a letter of either case. Returns `nil` for any other byte.
    package static func digit(for byte: UInt8) -> UInt8? {
        let keys: StaticString = "22233344455566677778889999"
        let capital = FieldText.isSmall(byte) ? byte - 0x20 : byte
        if FieldText.isDigit(capital) {
            return capital - 0x30
        }
        guard FieldText.isCapital(capital) else {
            return nil
        }
        return keys.utf8Start[Int(capital - 0x41)] - 0x30
    }
}
