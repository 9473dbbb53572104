/// The numbers of a block. Under +1, a block is a CO code (NPA-NXX, 10,000 numbers) or one of its ten thousands-blocks
/// (NPA-NXX-X). In other countries, it is any range of numbers of one length.
///
/// The text forms are `"1212555"`, `"1212555-1"` and `"442079460000-442079460999"`. A CO code sorts immediately before
/// its thousands-blocks. Source: 47 CFR 52.20 (thousands-block pooling).
public struct BlockPrefix: Hashable, Sendable {
    public let numbers: ClosedRange<TelephoneNumber>

    /// The maximum count of numbers in a block.
    public static let maximumSize = 100_000_000

    /// Creates a block outside +1. Returns `nil` unless the numbers are in order, have the same country code and length,
    /// and span at most `maximumSize` numbers.
    public init?(from first: TelephoneNumber, through last: TelephoneNumber) {
        guard first <= last, (first...last).size <= Self.maximumSize, first.digitCount >= 5,
            first.digitCount == last.digitCount,
            first.callingCode == last.callingCode, first.callingCode != 1
        else { return nil }
        numbers = first...last
    }

    /// Returns `nil` if the code does not start with 1 or the digit is greater than 9.
    public init?(code: UInt32, thousandsDigit: UInt8? = nil) {
        guard (1_000_000...1_999_999).contains(code), (thousandsDigit ?? 0) <= 9 else {
            return nil
        }
        self.init(validCode: code, thousandsDigit: thousandsDigit)
    }

    /// Parses a text form.
    public init?(_ text: some StringProtocol) {
        self.init(utf8: Array(text.utf8.prefix(32)))
    }

    /// Parses a text form from UTF-8 bytes.
    @inlinable
    public init?(utf8 text: some RandomAccessCollection<UInt8>) {
        if text.count > 9 {
            let ends = text.split(separator: 0x2D, omittingEmptySubsequences: false).map { TelephoneNumber(utf8: $0) }
            guard ends.count == 2, let first = ends[0], let last = ends[1] else { return nil }
            self.init(from: first, through: last)
            return
        }
        guard text.count == 7 || (text.count == 9 && text.dropFirst(7).first == 0x2D),
            let code = TelephoneNumber(utf8: text.prefix(7))
        else {
            return nil
        }
        self.init(code: UInt32(code.value), thousandsDigit: text.count == 9 ? text.last.map { $0 &- 0x30 } : nil)
    }

    private init(validCode: UInt32, thousandsDigit: UInt8?) {
        let first = UInt64(validCode) * 10_000 + UInt64(thousandsDigit ?? 0) * 1000
        let count: UInt64 = thousandsDigit == nil ? 10_000 : 1000
        guard let lower = TelephoneNumber(value: first), let upper = TelephoneNumber(value: first + count - 1) else {
            preconditionFailure("a block's numbers have eleven digits")
        }
        numbers = lower...upper
    }

    /// The count of numbers in the block.
    public var size: Int { numbers.size }

    /// Whether the block contains `number`.
    public func contains(_ number: TelephoneNumber) -> Bool { numbers.contains(number) }

    /// Whether the block is named by its first and last number, so that no number's digits lead to it.
    package var isRange: Bool { !isNorthAmerican }

    // MARK: - Under +1

    public var isNorthAmerican: Bool { numbers.lowerBound.nanp != nil }

    /// The country code 1, the NPA and the NXX as one seven-digit integer, or 0 outside +1.
    public var code: UInt32 { isNorthAmerican ? UInt32(numbers.lowerBound.value / 10_000) : 0 }

    /// The digit that identifies a thousands-block (0...9), or `nil` for any other block.
    public var thousandsDigit: UInt8? { size == 1_000 ? numbers.lowerBound.nanp?.thousandsDigit : nil }

    /// The ten thousands-blocks of a CO code. Other blocks have no parts.
    public var parts: [BlockPrefix] {
        isNorthAmerican && thousandsDigit == nil ? (0...9).map { BlockPrefix(validCode: code, thousandsDigit: $0) } : []
    }

    /// Returns the thousands-block that contains a number, or `nil` outside +1.
    public static func thousandsBlock(of number: TelephoneNumber) -> BlockPrefix? {
        number.nanp.map {
            BlockPrefix(validCode: UInt32(number.value / 10_000), thousandsDigit: $0.thousandsDigit)
        }
    }

    /// Returns the blocks that contain a number, narrowest first: the thousands-block, then the CO code.
    ///
    /// The narrowest block that has a record determines who holds the number's block. The result is empty outside +1.
    public static func enclosing(_ number: TelephoneNumber) -> [BlockPrefix] {
        thousandsBlock(of: number).map { [$0, $0.wholeCode] } ?? []
    }

    /// The CO code that contains a thousands-block. For any other block, the result is the block itself.
    public var wholeCode: BlockPrefix {
        isNorthAmerican ? BlockPrefix(validCode: code, thousandsDigit: nil) : self
    }

    /// The area code (NPA), 0...999.
    public var areaCode: UInt16 {
        UInt16(code / 1000 % 1000)
    }

    /// The central office code (NXX), 0...999.
    public var exchange: UInt16 {
        UInt16(code % 1000)
    }
}

extension BlockPrefix: Comparable {
    public static func < (left: BlockPrefix, right: BlockPrefix) -> Bool {
        (left.numbers.lowerBound, right.size) < (right.numbers.lowerBound, left.size)
    }
}

extension BlockPrefix: CustomStringConvertible {
    /// The text form.
    public var description: String {
        guard isNorthAmerican else { return numbers.lowerBound.digits + "-" + numbers.upperBound.digits }
        return String(unsafeUninitializedCapacity: 9) { buffer in
            var rest = code
            for place in (0..<7).reversed() {
                buffer.initializeElement(at: place, to: 0x30 + UInt8(rest % 10))
                rest /= 10
            }
            guard let thousandsDigit else {
                return 7
            }
            buffer.initializeElement(at: 7, to: 0x2D)
            buffer.initializeElement(at: 8, to: 0x30 + thousandsDigit)
            return 9
        }
    }
}
