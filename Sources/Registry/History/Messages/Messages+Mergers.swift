import Numbering
import Wire

extension Messages {
    /// How many mergers a quick pass reads. A merger that many others have overtaken is found by the next patient pass.
    private static let recentMergers = 4

    /// Returns the notices for the mergers that ended since the given time, skipping the rows in `seen`.
    func mergerNotices(since time: Timestamp, seen: Set<[UInt8]>, isPatient: Bool) async -> [NoticeBatch] {
        var batches: [NoticeBatch] = []
        let limit = isPatient ? records.limits.pageSize : Self.recentMergers
        let mergers = await CarrierMergers(records: records).known(limit: limit) { !seen.contains($0) }
        for merger in mergers {
            let row = RegistryIndex.mergerRows(of: merger)[0]
            // Earlier releases didn't store the end, and a later change to their mergers is no news.
            guard let end = merger.endedAt, end >= time, let event = MergerSummary(merger, records)?.event,
                let first: MergerRecord = await version(1, RegisterKeys.key(merger: merger.id), isPatient: isPatient)
            else { continue }
            // Several nodes write to a merger after its end. All must agree on the sender, so that is the node that
            // started it.
            var provenance = first.provenance
            provenance.time = end
            let notices = (desk(of: merger.scope.source) + desk(of: merger.scope.target)).oncePerAddress { $0 }
                .map { AddressedNotice(event, cause: "merger \(merger.id.uuid)", to: $0, of: nil) }
            batches.append(NoticeBatch(row: row, provenance: provenance, notices: notices))
        }
        return batches
    }
}
