import Foundation

/// The command-line arguments, decoded from the terminal's character set.
package enum CommandWords {
    /// Returns the arguments without the program name.
    ///
    /// `CommandLine.arguments` substitutes a replacement character for each byte that is not UTF-8, and that character
    /// would end up stored.
    package static func read() throws -> [String] {
        var words: [String] = []
        for argument in UnsafeBufferPointer(start: CommandLine.unsafeArgv, count: Int(CommandLine.argc)).dropFirst() {
            guard let argument else { continue }
            words.append(
                try decode(UnsafeBufferPointer(start: argument, count: strlen(argument)).map(UInt8.init(bitPattern:)))
            )
        }
        return words
    }

    private static func decode(_ bytes: [UInt8]) throws(UsageProblem) -> String {
        if let text = String(validating: bytes, as: UTF8.self) { return text }
        let set = characterSet
        guard set.uppercased() != "UTF-8", let text = convert(bytes, from: set) else {
            let shown = String(decoding: bytes.prefix(60), as: UTF8.self)
            throw UsageProblem(
                """
                '\(shown)' is not valid in the terminal's character set, \(set). Use UTF-8, or set LC_ALL \
                to the correct character set, such as fr_CA.ISO-8859-1.
                """
            )
        }
        return text
    }

    /// The locale's character set, even if that locale is not installed.
    private static var characterSet: String {
        let environment = ProcessInfo.processInfo.environment
        let names = ["LC_ALL", "LC_CTYPE", "LANG"].compactMap { environment[$0] }
        if let name = names.first(where: { !$0.isEmpty }), let dot = name.firstIndex(of: ".") {
            return String(name[name.index(after: dot)...].prefix { $0 != "@" })
        }
        defer { setlocale(LC_CTYPE, "C") }
        guard setlocale(LC_CTYPE, "") != nil, let set = nl_langinfo(nl_item(CODESET)) else { return "ASCII" }
        return String(cString: set)
    }

    /// Returns `nil` if the character set is unknown or the bytes are not valid in it.
    private static func convert(_ bytes: [UInt8], from set: String) -> String? {
        guard let converter = iconv_open("UTF-8", set), Int(bitPattern: converter) != -1 else { return nil }
        defer { iconv_close(converter) }
        var input = bytes.map { CChar(bitPattern: $0) }
        // A single-byte character needs at most four bytes in UTF-8.
        var output = [CChar](repeating: 0, count: 4 * bytes.count)
        let written = input.withUnsafeMutableBufferPointer { input in
            output.withUnsafeMutableBufferPointer { output in
                var (from, fromCount) = (input.baseAddress, input.count)
                var (to, toCount) = (output.baseAddress, output.count)
                let result = iconv(converter, &from, &fromCount, &to, &toCount)
                return result == -1 || fromCount > 0 ? nil : output.count - toCount
            }
        }
        return written.flatMap { String(validating: output[..<$0].map(UInt8.init(bitPattern:)), as: UTF8.self) }
    }
}
