import RegistryWeb
import Testing

struct TemplateLibraryTests {
    @Test("Every template parses, and includes only templates that exist", arguments: [true, false])
    func everyTemplate(isAmerican: Bool) {
        let templates = TemplateLibrary()
        #expect(TemplateLibrary.names.contains("layout"))
        for name in TemplateLibrary.names {
            #expect(throws: Never.self, "\(name)") { try templates.library(with: name, isAmerican: isAmerican) }
        }
    }
}
