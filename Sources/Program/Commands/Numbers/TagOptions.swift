import ArgumentParser
import Formats
import Numbering

/// Changes some of a number's tags.
struct TagOptions: ParsableArguments {
    @Option(help: ArgumentHelp("Add this tag and keep the others. Can be repeated.", valueName: "tag"))
    var addTag: [String] = []

    @Option(help: ArgumentHelp("Remove this tag and keep the others. Can be repeated.", valueName: "tag"))
    var removeTag: [String] = []

    var members: [JSONValue.Member] {
        [(TagEdit.add, addTag), (TagEdit.remove, removeTag)].filter { !$0.1.isEmpty }.map { edit, tags in
            JSONValue.Member(edit.rawValue, .string(tags.joined(separator: ",")))
        }
    }
}
