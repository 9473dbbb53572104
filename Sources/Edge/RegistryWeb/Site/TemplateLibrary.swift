import Mustache
import Synchronization

/// The templates, parsed once at startup.
package final class TemplateLibrary: Sendable {
    static let standard = Result { try TemplateLibrary { $0 } }

    private let american: MustacheLibrary
    /// The same without American terms, parsed when the first page about another country needs it.
    private let neutral = Mutex<MustacheLibrary?>(nil)
    private let prepared: @Sendable (String) -> String

    /// Tests use `prepared` to add checks to each template.
    package init(_ prepared: @escaping @Sendable (String) -> String) throws {
        (self.prepared, american) = (prepared, try Self.library(prepared))
    }

    /// `name` is the template's file name without the extension.
    func render(_ name: String, _ model: Model, isAmerican: Bool = true) -> String {
        let library =
            isAmerican
            ? american
            : neutral.withLock { known in
                known = known ?? (try? Self.library { prepared(NeutralTerms.applied(to: $0)) })
                return known ?? american
            }
        return library.render(Blank.replacing(model), withTemplate: name) ?? ""
    }

    private static func library(_ reworded: (String) -> String) throws -> MustacheLibrary {
        MustacheContentTypes.register(PageText(), named: PageText.name)
        var library = MustacheLibrary()
        for file in WebFiles.templates {
            let text = Confirmation.addingFields(to: reworded(file.text))
            do {
                try library.register("{{% CONTENT_TYPE:\(PageText.name)}}" + text, named: file.name)
            } catch {
                throw WebFilesError(description: "the template \(file.name) cannot be read: \(error)")
            }
        }
        return library
    }
}

/// Escapes every character that is special in HTML.
///
/// The escaping here works on Unicode scalars. Mustache's own escaping works on characters, so it misses a quotation
/// mark that is followed by a combining mark.
struct PageText: MustacheContentType {
    static let name = "PAGE"

    func escapeText(_ text: String) -> String {
        Self.escape(text)
    }

    static func escape(_ text: String) -> String {
        guard text.utf8.contains(where: isSpecial) else { return text }
        var escaped: [UInt8] = []
        escaped.reserveCapacity(text.utf8.count + 32)
        for byte in text.utf8 {
            switch byte {
            case UInt8(ascii: "<"): escaped += "&lt;".utf8
            case UInt8(ascii: ">"): escaped += "&gt;".utf8
            case UInt8(ascii: "&"): escaped += "&amp;".utf8
            case UInt8(ascii: "\""): escaped += "&quot;".utf8
            case UInt8(ascii: "'"): escaped += "&#39;".utf8
            default: escaped.append(byte)
            }
        }
        return String(decoding: escaped, as: UTF8.self)
    }

    private static func isSpecial(_ byte: UInt8) -> Bool {
        switch byte {
        case UInt8(ascii: "<"), UInt8(ascii: ">"), UInt8(ascii: "&"), UInt8(ascii: "\""), UInt8(ascii: "'"): true
        default: false
        }
    }
}
