import Formats
import Numbering
import NumberingLists
import Registry
import RegistryContract

/// How to read and apply a file. Every interface says that with the API's query.
package struct ImportSettings: Equatable, Sendable {
    /// What a preview rested on. Others can change the registry before it is confirmed.
    struct Preview: Equatable {
        let time: Timestamp
        let kept: KeptMapping?
    }

    package var query: Model<API.ImportQuery>
    /// The name of a text file's encoding.
    package var encoding: String?
    /// Whether the client waits for the report. It then sends undecided rows again itself, and confirms no preview.
    package var isAwaited: Bool = false
    /// Whether a preview describes the columns, for menus to map them.
    package var isSketched: Bool = false

    /// Set in a job that confirms a preview.
    var preview: Preview?

    package init(_ query: Model<API.ImportQuery>, encoding: String?) { (self.query, self.encoding) = (query, encoding) }

    package var kind: ImportKind { query.kind }
    package var isDryRun: Bool { query.dryRun }

    package static func items(_ list: String?) -> [String] { list?.split(separator: ",").map(String.init) ?? [] }

    /// Refuses an option that would be ignored.
    func check() throws(Problem) {
        let own: [ImportKind: [String]] = [
            .numbers: [
                "statuses", "lineTypes", "ocn", "unknownColumns", "addCustomers", "keepCustomers", "keepReachability",
                "correctCustomer", "blankCells", "massChange",
            ],
            .migration: ["statuses", "lineTypes", "ocn", "ported"],
            .blocks: ["layout", "moveInService", "unknownOCNs", "rename", "freeOmitted"],
            .areaCodes: ["replace"], .carriers: ["replace"],
        ]
        for name in (query.json.members ?? []).map(\.name)
        where own[kind]?.contains(name) == false && own.values.contains(where: { $0.contains(name) }) {
            throw .field(name, "does not apply to an import of the kind \(kind.rawValue)")
        }
        _ = try mapping()
    }

    func mapping() throws(Problem) -> ColumnMapping {
        do {
            return try ColumnMapping(
                columns: Self.items(query.columns),
                states: Self.items(query.statuses),
                lineTypes: Self.items(query.lineTypes)
            )
        } catch {
            throw Problem(error)
        }
    }

    /// Returns these settings with the kept pairs that they don't contradict, and which no other mapping will change.
    func adding(_ kept: KeptMapping?) -> ImportSettings {
        func merged(_ old: String?, _ new: String?, isOneToOne: Bool = false) -> String? {
            let sides = { (pair: String) in
                let mark: String.Index = pair.lastIndex(of: "=") ?? pair.startIndex
                return (name: String(pair[..<mark]).listKey, target: String(pair[mark...]).listKey)
            }
            let given = Self.items(new).map(sides)
            let rest: [String] = Self.items(old).filter { pair in
                let (name, target) = sides(pair)
                let isUnique: Bool = isOneToOne && target != ColumnMapping.ignore
                return !given.contains { $0.name == name || isUnique && $0.target == target }
            }
            return rest.isEmpty ? new : (rest + Self.items(new)).joined(separator: ",")
        }
        var settings: ImportSettings = self
        settings.query.forgetMapping = true
        settings.query.columns = merged(kept?.columns, query.columns, isOneToOne: true)
        settings.query.statuses = merged(kept?.statuses, query.statuses)
        settings.query.lineTypes = merged(kept?.lineTypes, query.lineTypes)
        return settings
    }

    func keptMapping(for layout: String) -> KeptMapping {
        KeptMapping(
            layout: layout,
            columns: query.columns ?? "",
            statuses: query.statuses ?? "",
            lineTypes: query.lineTypes ?? ""
        )
    }
}
