import Numbering
import Paxos
import Replication
import Wire

/// How a carrier has mapped the columns and values of files with certain headings.
package struct KeptMapping: Hashable, Sendable {
    /// A hash of the kind of import and the headings.
    package let layout: String
    /// Pairs such as `usage=state`, separated by commas.
    package let columns: String
    package let statuses: String
    package let lineTypes: String

    package init(layout: String, columns: String, statuses: String, lineTypes: String) {
        (self.layout, self.columns, self.statuses, self.lineTypes) = (layout, columns, statuses, lineTypes)
    }

    package static func layout(_ kind: ImportKind, headings: [String]) -> String {
        Hexadecimal.hash(([kind.rawValue] + headings.map(\.listKey)).joined(separator: " "), bytes: 8)
    }

    package var isEmpty: Bool { columns.isEmpty && statuses.isEmpty && lineTypes.isEmpty }
}

/// A carrier's mappings are one register among the jobs', with the most recent first.
extension Jobs {
    private static let mappingCount: Int = 20
    private static let mappingBytes: Int = 32_000

    package func keptMappings(of caller: Caller) async -> [KeptMapping] {
        Self.mappings(in: await latest(Self.mappingKey(caller)))
    }

    /// Replaces the mapping for the same layout. The import itself is done, so a failure is not reported.
    package func keep(_ mapping: KeptMapping, for caller: Caller) async {
        _ = try? await records.update(Self.mappingKey(caller)) { base in
            let all = [mapping] + Self.mappings(in: base).filter { $0.layout != mapping.layout }
            var lines = JobLines()
            for kept in all.filter({ !$0.isEmpty }).prefix(Self.mappingCount) {
                var longer: JobLines = lines
                longer.add("mapping", kept.layout, kept.columns, kept.statuses, kept.lineTypes)
                if longer.text.utf8.count <= Self.mappingBytes { lines = longer }
            }
            return Array(("import-mappings 1\n" + lines.text).utf8)
        }
    }

    private static func mappingKey(_ caller: Caller) -> RegisterKey {
        RegisterKey(RegisterKeys.jobPrefix + Hexadecimal.hash("mappings \(JobSummary.owner(caller))", bytes: 16))
    }

    private static func mappings(in version: Version?) -> [KeptMapping] {
        let lines = JobLines(String(decoding: version?.content ?? [], as: UTF8.self))
        return (lines?.all("mapping") ?? []).filter { $0.count >= 4 }.map {
            KeptMapping(layout: $0[0], columns: $0[1], statuses: $0[2], lineTypes: $0[3])
        }
    }
}
