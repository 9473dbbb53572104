import Formats
import Numbering

/// A mirror that has caught up says what `GET` says.
extension Oracle {
    /// The values that docs/guides/CHANGE-FEED.md lists as not being part of a number's version.
    private static let unversioned: Set = ["assignee", "block_holder", "certificate.status", "certificate.url"]

    func compare(mirrored: JSONValue?, with read: JSONValue, _ number: String) {
        guard let mirrored else {
            if read["version"] != .number("0") { report(.staleMirror("record"), "", about: number) }
            return
        }
        let (copy, truth) = (Self.values(in: mirrored), Self.values(in: read))
        // `GET` has a short form for an available number.
        let names = read["state"] == .string("available") ? Set(truth.keys) : Set(truth.keys).union(copy.keys)
        for name in names.subtracting(Self.unversioned).sorted() where copy[name] != truth[name] {
            // The other orders of a list keep the reference when one of them is erased.
            if name == "port.orderReference", truth[name] ?? .null == .null, let text = copy[name]?.string,
                let places = marks[text]?.places,
                !places.contains(where: {
                    if case .port(_, _, _, let order) = $0 { order == truth["port.order"]?.string } else { false }
                })
            {
                continue
            }
            if name == "port.proposedDueAt", truth[name] == nil,
                let time = copy[name]?.string.flatMap({ Timestamp($0) }),
                time <= now.adding(milliseconds: 60_000)
            {
                continue
            }
            let detail = "It has \(copy[name] ?? .null), and GET has \(truth[name] ?? .null)."
            report(.staleMirror(name), detail, about: number, truth["port.order"]?.string ?? number)
        }
    }

    /// Flattens an object to its values by path, such as `port.state`.
    private static func values(in json: JSONValue, prefix: String = "") -> [String: JSONValue] {
        var found: [String: JSONValue] = [:]
        for member in json.members ?? [] {
            if member.value.members == nil {
                found[prefix + member.name] = member.value
            } else {
                found.merge(values(in: member.value, prefix: prefix + member.name + ".")) { $1 }
            }
        }
        return found
    }
}
