import Foundation

/// Files of the repository that tests read.
package enum RepositoryFile {
    /// Found at run time, because clones share compiled tests. SwiftPM and the scripts both run tests in the clone.
    package static let root: URL = {
        var folder = URL(fileURLWithPath: FileManager.default.currentDirectoryPath)
        while !FileManager.default.fileExists(atPath: folder.path + "/Tests/Support/TestTiers") {
            precondition(folder.path != "/", "Run the tests in a clone of the repository.")
            folder.deleteLastPathComponent()
        }
        return folder
    }()

    package static func path(_ relative: String) -> String { root.path + "/" + relative }
}
