import Foundation

/// Files of the repository that tests read.
package enum RepositoryFile {
    package static func path(_ relative: String) -> String {
        let tests = URL(fileURLWithPath: #filePath).deletingLastPathComponent().deletingLastPathComponent()
        return tests.deletingLastPathComponent().path + "/" + relative
    }
}
