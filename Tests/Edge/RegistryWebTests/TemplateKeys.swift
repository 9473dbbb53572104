import NIOCore
import RegistryWeb
import Testing

/// Fails every test whose page prints a key that its display lacks, which Mustache would silently leave out.
enum TemplateKeys {
    /// A byte that no page has.
    private static let mark: UInt8 = 0x1E

    static let checked = TemplateLibrary { template in
        // `typed` has only the fields that were submitted.
        template.replacing(/\{\{(?!typed\.)([\w.-]+)\}\}/) {
            "\($0.0){{^\($0.1)}}{{^\($0.1).isNull}}\u{1E}\($0.1)\u{1E}{{/\($0.1).isNull}}{{/\($0.1)}}"
        }
    }

    static func check(_ page: ByteBuffer) {
        let bytes = page.readableBytesView
        guard bytes.starts(with: "<!doctype".utf8), bytes.contains(mark) else { return }
        let parts = bytes.split(separator: mark, omittingEmptySubsequences: false).map {
            String(decoding: $0, as: UTF8.self)
        }
        for index in stride(from: 1, to: parts.count - 1, by: 2) {
            Issue.record("The model lacks \(parts[index]), after \(parts[index - 1].suffix(60).debugDescription)")
        }
    }
}
