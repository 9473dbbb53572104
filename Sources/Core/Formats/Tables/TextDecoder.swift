/// A supported character encoding.
@nonexhaustive(warn)
public enum TextEncoding: String, CaseIterable, Sendable {
    case utf8 = "UTF-8"
    case utf16LittleEndian = "UTF-16LE"
    case utf16BigEndian = "UTF-16BE"
    /// The Windows default in the Americas and Western Europe. Windows-1252 includes all printable Latin-1 characters.
    case windows1252 = "Windows-1252"
}

/// A streaming decoder that detects the input's encoding and converts it to UTF-8.
///
/// A byte order mark determines the encoding. If there is no byte order mark, a zero in the first two bytes indicates
/// UTF-16. Any other input is treated as UTF-8 if its first non-ASCII byte starts a valid UTF-8 sequence, and
/// Windows-1252 if not. Invalid input is converted to invalid UTF-8, so that the consumer can detect and report it.
public struct TextDecoder: Sendable {
    /// The detected encoding, or `nil` while all input so far is ASCII.
    public private(set) var encoding: TextEncoding?

    /// What to use instead of Windows-1252, which no content can tell from the other code pages.
    var codePage = CodePage.western

    private var hasBegun = false
    /// Trailing bytes that cannot be decoded until more input arrives.
    private var rest: [UInt8] = []
    /// A pending UTF-16 lead surrogate.
    private var surrogate: UInt16?

    /// The byte that replaces invalid input in the output. This byte never occurs in valid UTF-8.
    private static let noCharacter: UInt8 = 0xFF

    public init() {}

    /// Converts the next chunk to UTF-8. An incomplete character at the end may be held until the next call.
    public mutating func decode(_ bytes: [UInt8]) -> [UInt8] {
        decode(bytes, isEnd: false)
    }

    /// Signals the end of the input and returns any remaining output.
    public mutating func finish() -> [UInt8] {
        var output = decode([], isEnd: true)
        if surrogate != nil || !rest.isEmpty { output.append(Self.noCharacter) }
        surrogate = nil
        rest = []
        return output
    }

    private mutating func decode(_ bytes: [UInt8], isEnd: Bool) -> [UInt8] {
        var input = bytes[...]
        if !rest.isEmpty {
            input = (rest + bytes)[...]
            rest = []
        }
        if !hasBegun {
            // A byte order mark is at most three bytes long.
            guard input.count >= 3 || isEnd else {
                rest = Array(input)
                return []
            }
            hasBegun = true
            begin(&input)
        }
        switch encoding {
        case .utf8: return input.count == bytes.count ? bytes : Array(input)
        case .utf16LittleEndian, .utf16BigEndian: return utf16(input)
        case .windows1252: return singleBytes(input)
        case nil: return undecided(input, isEnd: isEnd)
        }
    }

    /// Detects the encoding from the first bytes, and skips a byte order mark.
    private mutating func begin(_ input: inout ArraySlice<UInt8>) {
        if input.starts(with: [0xEF, 0xBB, 0xBF]) {
            encoding = .utf8
            input = input.dropFirst(3)
        } else if input.starts(with: [0xFF, 0xFE]) {
            encoding = .utf16LittleEndian
            input = input.dropFirst(2)
        } else if input.starts(with: [0xFE, 0xFF]) {
            encoding = .utf16BigEndian
            input = input.dropFirst(2)
        } else if input.count >= 2 {
            // Tables start with an ASCII character, which has one zero byte in UTF-16.
            let (first, second) = (input[input.startIndex], input[input.startIndex + 1])
            if first != 0, second == 0 { encoding = .utf16LittleEndian }
            if first == 0, second != 0 { encoding = .utf16BigEndian }
        }
    }

    /// Passes ASCII through until a non-ASCII byte reveals the encoding.
    private mutating func undecided(_ input: ArraySlice<UInt8>, isEnd: Bool) -> [UInt8] {
        guard let place = input.firstIndex(where: { $0 >= 0x80 }) else { return Array(input) }
        var character = input[place...].prefix(4).makeIterator()
        var decoder = UTF8()
        switch decoder.decode(&character) {
        case .scalarValue:
            encoding = .utf8
            return Array(input)
        case .error where !isEnd && input.endIndex - place < 4 && Self.mayBeCut(input[place...]):
            rest = Array(input[place...])
            return Array(input[..<place])
        case .error, .emptyInput:
            encoding = .windows1252
            return input[..<place] + singleBytes(input[place...])
        }
    }

    /// Whether the bytes are an incomplete UTF-8 sequence that the next chunk could complete.
    private static func mayBeCut(_ bytes: ArraySlice<UInt8>) -> Bool {
        let length =
            switch bytes.first ?? 0 {
            case 0xC2...0xDF: 2
            case 0xE0...0xEF: 3
            case 0xF0...0xF4: 4
            default: 0
            }
        return bytes.count < length && bytes.dropFirst().allSatisfy { $0 & 0xC0 == 0x80 }
    }

    // MARK: - UTF-16

    private mutating func utf16(_ input: ArraySlice<UInt8>) -> [UInt8] {
        var output: [UInt8] = []
        output.reserveCapacity(input.count)
        var place = input.startIndex
        while place + 1 < input.endIndex {
            let (first, second) = (UInt16(input[place]), UInt16(input[place + 1]))
            take(encoding == .utf16LittleEndian ? second << 8 | first : first << 8 | second, &output)
            place += 2
        }
        rest = Array(input[place...])
        return output
    }

    private mutating func take(_ unit: UInt16, _ output: inout [UInt8]) {
        if let high = surrogate {
            surrogate = nil
            if UTF16.isTrailSurrogate(unit) {
                Self.append(0x10000 + (UInt32(high) - 0xD800) << 10 + (UInt32(unit) - 0xDC00), &output)
                return
            }
            output.append(Self.noCharacter)
        }
        if UTF16.isLeadSurrogate(unit) {
            surrogate = unit
        } else {
            Self.append(UInt32(unit), &output)
        }
    }

    private static func append(_ value: UInt32, _ output: inout [UInt8]) {
        if value < 0x80 {
            output.append(UInt8(value))
        } else if let scalar = Unicode.Scalar(value) {
            output.append(contentsOf: UTF8.encode(scalar) ?? .init())
        } else {
            output.append(noCharacter)
        }
    }

    // MARK: - Code pages

    private func singleBytes(_ input: ArraySlice<UInt8>) -> [UInt8] {
        var output: [UInt8] = []
        output.reserveCapacity(input.count + input.count / 8)
        for byte in input {
            let value = byte < 0x80 ? UInt32(byte) : codePage.upperHalf[Int(byte) - 0x80]
            if value == 0, byte != 0 { output.append(Self.noCharacter) } else { Self.append(value, &output) }
        }
        return output
    }
}

extension TextEncoding {
    /// What to tell the user of a file that is only assumed to have this encoding.
    package var warningAsGuess: String {
        "The file is not UTF-8 and was read as \(rawValue). If accented names look wrong, save it as a workbook or as UTF-8, and import it again."
    }
}
