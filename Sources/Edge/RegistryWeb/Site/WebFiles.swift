import CConsoleFiles

/// The console's templates, styles, scripts and images, which `CConsoleFiles` embeds in the program.
enum WebFiles {
    struct File: Sendable {
        let name: String
        let text: String
    }

    /// The templates, named without their file extension.
    static let templates: [File] = files(prefix: "templates/", suffix: ".mustache")

    /// The files that browsers download.
    static let assets: [File] = files(prefix: "assets/")

    /// The names, labels and explanations of a number's fields.
    static let fields: String = files(prefix: "fields.txt").map(\.text).joined()

    /// Returns the files whose paths have this prefix and suffix. Each file is named after the rest of its path.
    private static func files(prefix: String, suffix: String = "") -> [File] {
        UnsafeBufferPointer(start: cconsole_files, count: cconsole_file_count).compactMap { file in
            let path = String(cString: file.path)
            guard path.hasPrefix(prefix), path.hasSuffix(suffix) else { return nil }
            let name = path.dropFirst(prefix.count).dropLast(suffix.count)
            // A partial's final line break would appear as a space in the sentence that includes the partial.
            let text = String(cString: file.text)
            return File(name: String(name), text: text.hasSuffix("\n") ? String(text.dropLast()) : text)
        }
    }
}
