import Formats
import Mustache
import Synchronization

/// The templates. Each is parsed when a page first needs it, so that a node starts sooner.
package final class TemplateLibrary: Sendable {
    package static var names: [String] { WebFiles.templates.map(\.name) }

    /// What is parsed so far, with and without American terms.
    private let libraries = Mutex<[Bool: MustacheLibrary]>([:])
    private let prepared: @Sendable (String) -> String

    /// Tests use `prepared` to add checks to each template.
    package init(_ prepared: @escaping @Sendable (String) -> String = { $0 }) {
        MustacheContentTypes.register(PageText(), named: PageText.name)
        self.prepared = prepared
    }

    /// `name` is the template's file name without the extension.
    func render(_ name: String, _ display: Display, isAmerican: Bool = true) -> String {
        do {
            let parsed: MustacheLibrary = try library(with: name, isAmerican: isAmerican)
            return parsed.render(Blank.replacing(display), withTemplate: name) ?? ""
        } catch {
            // Only somebody who is editing a template sees this, because a test parses them all.
            return Markup.escape("The template \(name) can't be read: \(error)")
        }
    }

    /// Returns a library that has this template and all that it includes.
    package func library(with name: String, isAmerican: Bool) throws -> MustacheLibrary {
        try libraries.withLock { libraries in
            var library: MustacheLibrary = libraries[isAmerican] ?? MustacheLibrary()
            var pending: [String] = [name]
            while let name = pending.popLast() {
                guard library.getTemplate(named: name) == nil else { continue }
                guard let file = WebFiles.templates.first(where: { $0.name == name }) else { throw Missing(name: name) }
                let worded: String = isAmerican ? file.text : NeutralTerms.applied(to: file.text)
                let text: String = Confirmation.addingFields(to: prepared(worded))
                try library.register("{{% CONTENT_TYPE:\(PageText.name)}}" + text, named: name)
                pending += worded.matches(of: /\{\{\s*[<>]\s*([^\s}]+)/).map { String($0.1) }
            }
            libraries[isAmerican] = library
            return library
        }
    }

    private struct Missing: Error {
        let name: String
    }
}

/// Escapes every character that is special in HTML.
///
/// The escaping here works on bytes. Mustache's own escaping works on characters, so it misses a quotation
/// mark that is followed by a combining mark.
struct PageText: MustacheContentType {
    static let name = "PAGE"

    func escapeText(_ text: String) -> String {
        Markup.escape(text)
    }
}
