import Formats
import Numbering
import RegistryContract
import RegistryHTTP

/// Converts a number's fields in a request body to the strings that `NumberChanges` validates.
enum NumberFieldValues {
    /// Accepts strings, null (which clears the field), a list of strings for tags and a list of objects for
    /// `reachability`. Names can have either spelling.
    static func changes(_ members: [JSONValue.Member], plan: NumberingPlan?) throws(Problem) -> NumberChanges {
        guard !members.isEmpty else { return .none }
        let values = try texts(members)
        do throws(FieldError) {
            return try NumberChanges(values, plan: plan)
        } catch {
            throw Problem(error)
        }
    }

    static func texts(_ members: [JSONValue.Member]) throws(Problem) -> [String: String] {
        var values: [String: String] = [:]
        values.reserveCapacity(members.count)
        for member in members {
            let known = NumberField(anySpelling: member.name)
            let tagEdit = known == nil ? TagEdit(anySpelling: member.name) : nil
            guard let field = tagEdit == nil ? known : NumberField.tags else {
                // `NumberChanges` reports the unknown name, whatever the type of its value.
                values[member.name] = ""
                continue
            }
            let name = tagEdit?.rawValue ?? field.name
            guard values.updateValue(try text(member, field), forKey: name) == nil else {
                throw .field(name, "must be given only once, in one spelling")
            }
        }
        return values
    }

    private static func text(_ member: JSONValue.Member, _ field: NumberField) throws(Problem) -> String {
        switch member.value {
        case .string(let text):
            return text
        case .null:
            return ""
        case .array(let values) where field == .tags:
            let tags = values.compactMap(\.string)
            guard tags.count == values.count, !tags.contains(where: { $0.contains(",") }) else {
                throw .field(member.name, "must be a list of strings without commas")
            }
            return tags.joined(separator: ",")
        case .array(let values) where field == .reachability:
            var entries: [String] = []
            for value in values { entries.append(try reachability(value)) }
            return entries.joined(separator: " | ")
        default:
            throw .field(member.name, "must be a string or null, not \(member.value.kind)")
        }
    }

    private static func reachability(_ value: JSONValue) throws(Problem) -> String {
        if case .string(let uri) = value { return uri }
        let entry = try Model<API.ReachabilityDraft>(requested: value, as: NumberField.reachability.name)
        let service = entry.service ?? entry.uri.prefix { $0 != ":" }.lowercased()
        return "\(entry.order) \(entry.preference) \(service) \(entry.uri)"
    }
}

extension Model {
    /// Validates a part of a body that its handler reads by hand. `member` is the part's name in errors.
    init(requested json: JSONValue, as member: String? = nil) throws(Problem) {
        do {
            try self.init(checking: json)
        } catch {
            throw Problem(member.map(error.inside) ?? error)
        }
    }
}
