import Formats
import Foundation
import Numbering
import NumberingLists
import TextDecoding
import Yams

/// Reads and writes numbering plans as YAML.
enum PlanFile {
    /// What is wrong with a plan file, with its line.
    struct Problem: Error, CustomStringConvertible {
        let description: String
    }

    private static let byteLimit = 256 << 10

    static func read(path: String, encoding: String?) throws -> NumberingPlan {
        guard let file = FileHandle(forReadingAtPath: path) else {
            throw Problem(description: "\(path): the file can't be opened")
        }
        let bytes = Array((try? file.read(upToCount: byteLimit + 1)) ?? Data())
        guard bytes.count <= byteLimit else {
            throw Problem(description: "\(path): a plan file can have at most \(byteLimit >> 10) kB")
        }
        let text: String
        do { text = try TextDecoder.text(of: bytes, encoding: encoding) } catch {
            throw Problem(
                description: "\(path): \(error). Save the file as UTF-8, or name its encoding with --encoding."
            )
        }
        return try read(text, name: path)
    }

    static func read(_ text: String, name: String) throws -> NumberingPlan {
        func problem(_ line: Int?, _ cause: String) -> Problem {
            Problem(description: "\(name): line \(line ?? 1): \(cause)")
        }
        let root: Node?
        do {
            root = try Yams.compose(yaml: text)
        } catch YamlError.scanner(let context, let cause, let mark, _), YamlError.parser(
            let context,
            let cause,
            let mark,
            _
        ),
            YamlError.composer(let context, let cause, let mark, _)
        {
            if let space = text.falseSpaceInYAML { throw Problem(description: "\(name): \(space)") }
            let place = context.map { " \($0.text) from line \($0.mark.line)" } ?? ""
            let hint =
                text.contains(/[ ,\[][0-9X]+\[/) ? #"; put a prefix with brackets in quotes, as in "4[5-9]""# : ""
            throw problem(mark.line, "this is not valid YAML: \(cause)\(place)\(hint)")
        } catch YamlError.duplicatedKeysInMapping(let keys, let context) {
            throw problem(context.mark.line, "\(keys.joined(separator: ", ")) is given more than once")
        } catch {
            throw Problem(description: "\(name): this is not a YAML file")
        }
        // Aliases can make a short file stand for an enormous plan.
        var budget = NumberingPlan.byteLimit
        guard let root, let document = value(root, depth: 0, budget: &budget) else {
            throw problem(1, root == nil ? "the file is empty" : "the plan is too large, or nested too deeply")
        }
        do throws(PlanError) {
            return try NumberingPlan(document) { TimeZone(identifier: $0) != nil }
        } catch {
            throw problem(line(of: error.path[...], in: root), error.cause.sentence)
        }
    }

    private static func value(_ node: Node, depth: Int, budget: inout Int) -> PlanValue? {
        budget -= 1
        guard budget > 0, depth <= PlanValue.maximumDepth else { return nil }
        if let scalar = node.scalar { return .text(scalar.string) }
        let children = node.mapping.map { Array($0.values) } ?? node.sequence.map(Array.init) ?? []
        let items = children.compactMap { value($0, depth: depth + 1, budget: &budget) }
        guard items.count == children.count else { return nil }
        return node.mapping.map { .map(zip($0.keys, items).map { .init($0.scalar?.string ?? "", $1) }) } ?? .list(items)
    }

    /// Returns the line of a value, or of the entry that lacks it.
    private static func line(of path: ArraySlice<String>, in node: Node) -> Int? {
        if let pair = node.mapping?.first(where: { $0.key.scalar?.string == path.first }) {
            return path.count == 1 ? pair.key.mark?.line : line(of: path.dropFirst(), in: pair.value)
        }
        guard let items = node.sequence, let index = path.first.flatMap({ Int($0) }) else { return node.mark?.line }
        return line(of: path.dropFirst(), in: items[index])
    }

    static func text(of document: PlanValue) throws -> String {
        try Yams.serialize(node: node(document, depth: 0), width: 110, allowUnicode: true)
    }

    private static func node(_ value: PlanValue, depth: Int) -> Node {
        switch value {
        case .text(let text):
            // Other tools would drop a leading zero.
            return Node(text, .implicit, text.isEmpty || text.hasPrefix("0") && Int(text) != nil ? .doubleQuoted : .any)
        case .list(let items):
            let isShort = items.allSatisfy { if case .text(let text) = $0 { text.count <= 30 } else { false } }
            return Node(items.map { node($0, depth: depth + 1) }, .implicit, isShort ? .flow : .block)
        case .map(let members):
            let style: Node.Mapping.Style = depth > 0 && value.description.count <= 90 ? .flow : .block
            return Node(members.map { (Node($0.key), node($0.value, depth: depth + 1)) }, .implicit, style)
        }
    }
}
