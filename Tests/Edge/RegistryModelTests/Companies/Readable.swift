import Foundation

/// What some bytes say in lowercase, together with whatever they spell in hexadecimal or either kind of base 64.
///
/// This uses pointers, because it sees whole stores and tests are compiled without optimization.
struct Readable {
    private static let shortestRun: Int = 11
    private static let base64: [Int] = digits(
        ["+/", "-_"].map { "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789" + $0 }
    )
    private static let hexadecimal: [Int] = digits(["0123456789abcdef", "0123456789ABCDEF"])

    /// A C string, with spaces in place of zeros.
    private let text: [CChar]

    init(_ bytes: [UInt8]) {
        text = Array(unsafeUninitializedCapacity: bytes.count * 6 + 1) { buffer, count in
            guard let start = buffer.baseAddress else { return }
            var end = start
            func put(_ byte: Int) {
                end.pointee = CChar(
                    truncatingIfNeeded: byte == 0 ? 0x20 : byte >= 0x41 && byte <= 0x5A ? byte | 0x20 : byte
                )
                end += 1
            }
            for byte in bytes { put(Int(byte)) }
            Self.decode(bytes, count: bytes.count, Self.base64, bits: 6, alignments: 4, put)
            Self.decode(bytes, count: bytes.count, Self.hexadecimal, bits: 4, alignments: 2, put)
            end.pointee = 0
            count = end - start + 1
        }
    }

    func contains(_ word: String) -> Bool {
        text.withUnsafeBufferPointer { $0.baseAddress.flatMap { strstr($0, word) } != nil }
    }

    /// Returns the marks with these labels, also where the hyphen was dropped, replaced or escaped.
    func marks(_ labels: Set<String>) -> Set<String> {
        var marks: Set<String> = []
        text.withUnsafeBufferPointer { buffer in
            for label in labels {
                var rest = buffer.baseAddress
                while let found = rest.flatMap({ strstr($0, label) }) {
                    var next = UnsafePointer(found) + label.utf8.count
                    rest = next
                    next += strncmp(next, "%2d", 3) == 0 ? 3 : min(1, Int(strspn(next, "- _")))
                    guard strspn(next, "0123456789") >= 4 else { continue }
                    marks.insert(
                        label + "-" + String(decoding: UnsafeRawBufferPointer(start: next, count: 4), as: UTF8.self)
                    )
                }
            }
        }
        return marks
    }

    /// Returns each byte's value as a digit, or -1.
    private static func digits(_ alphabets: [String]) -> [Int] {
        var values = Array(repeating: -1, count: 256)
        for alphabet in alphabets { for (value, letter) in alphabet.utf8.enumerated() { values[Int(letter)] = value } }
        return values
    }

    private static func decode(
        _ bytes: UnsafePointer<UInt8>,
        count: Int,
        _ digits: UnsafePointer<Int>,
        bits: Int,
        alignments: Int,
        _ put: (Int) -> Void
    ) {
        var (start, end) = (0, 0)
        while start < count {
            while end < count, digits[Int(bytes[end])] >= 0 { end += 1 }
            var skipped = 0
            while end - start >= shortestRun, skipped < alignments {
                var (index, value, held) = (start + skipped, 0, 0)
                while index < end {
                    (value, held) = (value &<< bits | digits[Int(bytes[index])], held + bits)
                    if held >= 8 {
                        held -= 8
                        put(value &>> held & 0xFF)
                    }
                    index += 1
                }
                skipped += 1
            }
            end += 1
            start = end
        }
    }
}
