import Formats
import Numbering
import Registry
import RegistryHTTP

/// Shows what an import does to stored records and to customers.
struct ImportedChanges {
    let outcome: ImportOutcome
    let isDryRun: Bool
    let request: PageRequest

    var display: Display {
        let (report, limit) = (outcome.report, ImportResults.rowLimit)
        let changed: [String] = report.changedCustomers.prefix(limit).map { change in
            let fields = change.fields.map { "\($0.label) \($0.old.map { "from \($0) to " } ?? "")\($0.new ?? "")" }
            return change.old.label + ": " + fields.joined(separator: "; ")
        }
        // Numbers with the same changes share a row, so more of them fit.
        let (overwrites, replaced) = (
            report.overwrites.prefix(10 * limit), isDryRun ? report.replaced.prefix(limit) : []
        )
        let others: [Display] = replaced.flatMap { record, changes in
            changes.map {
                ["record": record, "label": FieldWords.label($0.field), "old": $0.old ?? "", "new": $0.new ?? ""]
            }
        }
        let added: [String] = report.newCustomers.prefix(limit).map(\.label)
        return [
            "overwrites": request.site.folded(overwrites.map(row)), "replaced": others,
            "hasOverwrites": !overwrites.isEmpty || !others.isEmpty,
            "hasMoreOverwrites": report.updated + outcome.released > overwrites.count + replaced.count,
            "customerLists": [
                Self.list(
                    "changed-customers",
                    isDryRun ? "to change" : "changed",
                    changed,
                    of: outcome.changedCustomers
                ),
                Self.list("new-customers", isDryRun ? "to add" : "added", added, of: outcome.newCustomers),
            ].compactMap(\.self),
        ]
    }

    private static func list(_ id: String, _ verb: String, _ labels: [String], of total: Int) -> Display? {
        guard total > 0 else { return nil }
        return [
            "id": id, "verb": verb, "isShort": total <= 20, "hasMore": total > labels.count,
            "figure": ProgressText.grouped(total), "names": labels.map { ["label": $0] as Display },
        ]
    }

    private func row(_ overwrite: ImportOverwrite) -> OutcomeRow {
        let changes = overwrite.changes.map { change in
            let shown = { (text: String?) in text.map { LossWords(request: request).shown($0, in: change.field) } ?? ""
            }
            // An import can't set a secret, but a change of customer removes the secrets.
            let (old, new) = change.isSecret ? ("set", "") : (shown(change.old), shown(change.new))
            return ["label": FieldWords.label(change.field), "old": old, "new": new]
        }
        return OutcomeRow(number: overwrite.number, outcome: "", tag: "", changes: changes, isListed: true)
    }
}
