import Testing

struct TemplateTests {
    /// A model may leave out a section's key, so `TemplateKeys` can't tell a mistyped one.
    @Test("Every section of a template has a key that some model sets")
    func sections() throws {
        let folder = "Sources/Edge/RegistryWeb"
        let literals = Set(
            try Tree.files(folder, ending: ".swift").flatMap { try Tree.text($0).split(separator: "\"") }
        )
        for path in Tree.files(folder, ending: ".mustache") {
            // The keys under these two are the names of fields.
            let keys = try Tree.text(path).matches(of: /\{\{[#^](?!typed\.|shows\.)([\w.-]+)/).flatMap {
                $0.1.split(separator: ".")
            }
            #expect(Set(keys).subtracting(literals).sorted() == [], "\(path)")
        }
    }
}
