import Numbering

/// A count as a note: the thousand in 12 digits, then numbers in base 128, least significant digit first.
extension ThousandCount {
    static let prefix: [UInt8] = NotePrefix.thousandCount.bytes
    private static let width: Int = 12
    /// The bits of an entry's kind, on either side of its state's letter. Releases up to 0.6.0 set the lower one for
    /// every recent allocation. They can't read a row with the upper one, and count its thousand again.
    private static let (recentBit, growthBit): (UInt64, UInt64) = (1, 1 << 8)

    /// What all rows of this thousand start with.
    var head: [UInt8] {
        let text = "\(thousand)"
        return Self.prefix + (String(repeating: "0", count: Self.width - text.utf8.count) + text).utf8
    }

    var row: [UInt8] {
        var numbers = [position, period.lowerBound.millisecondsSinceEpoch, period.upperBound.millisecondsSinceEpoch]
        numbers += [UInt64(cuts.count)] + cuts.map { UInt64($0) }
        for entry in entries {
            let kind = UInt64(RegistryIndex.letter(entry.state)) << 1 | (entry.isGrowth ? Self.growthBit : 0)
            numbers += [UInt64(entry.part), UInt64(entry.ocn?.packed ?? 0), kind, UInt64(entry.count)]
        }
        var row = head
        for var number in numbers {
            while number >= 0x80 {
                row.append(UInt8(number & 0x7F) | 0x80)
                number >>= 7
            }
            row.append(UInt8(number))
        }
        return row
    }

    init?(row: [UInt8]) {
        let text = String(decoding: row.dropFirst(Self.prefix.count).prefix(Self.width), as: UTF8.self)
        var numbers: [UInt64] = []
        var (number, shift) = (UInt64(0), 0)
        for byte in row.dropFirst(Self.prefix.count + Self.width) {
            (number, shift) = (number | UInt64(byte & 0x7F) << shift, shift + 7)
            guard byte < 0x80 else { continue }
            numbers.append(number)
            (number, shift) = (0, 0)
        }
        guard let thousand = UInt64(text), numbers.count >= 4, numbers[1] <= numbers[2],
            numbers[2] <= Timestamp.latest.millisecondsSinceEpoch, numbers[3] <= numbers.count - 4,
            (numbers.count - Int(numbers[3])).isMultiple(of: 4)
        else { return nil }
        self.init(thousand: thousand)
        (position, isSaved) = (numbers[0], true)
        period = Timestamp(millisecondsSinceEpoch: numbers[1])..<Timestamp(millisecondsSinceEpoch: numbers[2])
        cuts = numbers.dropFirst(4).prefix(Int(numbers[3])).map { UInt16(clamping: $0) }
        for place in stride(from: 4 + cuts.count, to: numbers.count, by: 4) {
            let kind = numbers[place + 2]
            let letter = (kind & ~Self.growthBit) >> 1
            guard let state = NumberState.allCases.first(where: { RegistryIndex.letter($0) == letter }) else {
                return nil
            }
            // Only a new count can tell how many of those were sales.
            if kind & Self.recentBit != 0 { period = .epoch ..< .epoch }
            entries.append(
                Entry(
                    part: UInt16(clamping: numbers[place]),
                    ocn: OCN(packed: UInt32(clamping: numbers[place + 1])),
                    state: state,
                    isGrowth: kind & Self.growthBit != 0,
                    count: UInt16(clamping: numbers[place + 3])
                )
            )
        }
    }
}
