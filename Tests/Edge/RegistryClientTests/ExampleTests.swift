import Foundation
import TestTiers
import Testing

@Suite("The client as a library for other packages")
struct ExampleTests {
    private static let root = RepositoryFile.root.path

    private static let source = root + "/Examples/Client/Sources/Client/main.swift"

    /// Checked against the modules that were built for these tests, which takes a second; building the package would take minutes.
    @Test("The example compiles without a warning, using only the public API")
    func compiles() throws {
        let products = URL(fileURLWithPath: "/proc/self/exe").resolvingSymlinksInPath().deletingLastPathComponent()
        let checkouts = products.deletingLastPathComponent().deletingLastPathComponent().path + "/checkouts"
        // The C modules that the client depends on.
        let made = try Self.entries(products.path).map { "\(products.path)/\($0)/module.modulemap" }
        let brought = try Self.entries(checkouts).flatMap { package in
            let sources = "\(checkouts)/\(package)/Sources"
            return ((try? Self.entries(sources)) ?? []).map { "\(sources)/\($0)/include/module.modulemap" }
        }
        let maps = (made + brought).filter { FileManager.default.fileExists(atPath: $0) }
        let compiler = Process()
        let output = Pipe()
        compiler.executableURL = URL(fileURLWithPath: "/usr/bin/env")
        compiler.arguments =
            ["swiftc", "-typecheck", "-swift-version", "6", Self.source, "-I", products.path + "/Modules"]
            + maps.flatMap { ["-Xcc", "-fmodule-map-file=\($0)"] }
        compiler.standardError = output
        try compiler.run()
        let text = String(decoding: output.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
        compiler.waitUntilExit()
        #expect(compiler.terminationStatus == 0, "\(text)")
        #expect(!text.contains("warning:"), "\(text)")
    }

    @Test("The manual shows the current example")
    func page() throws {
        let page = try String(contentsOfFile: Self.root + "/docs/guides/SWIFT.md", encoding: .utf8)
        let example = try String(contentsOfFile: Self.source, encoding: .utf8)
        #expect(page.contains("```swift\n" + example + "```"))
    }

    private static func entries(_ folder: String) throws -> [String] {
        try FileManager.default.contentsOfDirectory(atPath: folder).sorted()
    }
}
