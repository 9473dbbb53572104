/// Assigns each distinct value a small number, starting at 0, in order of first appearance.
struct Interner<Value: Hashable> {
    private(set) var values: [Value] = []
    private var numbers: [Value: UInt32] = [:]

    var count: Int { values.count }

    subscript(number: UInt32) -> Value { values[Int(number)] }

    func number(of value: Value) -> UInt32? { numbers[value] }

    /// - Returns: The value's number, and whether the value was seen for the first time.
    mutating func intern(_ value: Value) -> (number: UInt32, isNew: Bool) {
        if let number = numbers[value] { return (number, false) }
        let number = UInt32(values.count)
        values.append(value)
        numbers[value] = number
        return (number, true)
    }
}
