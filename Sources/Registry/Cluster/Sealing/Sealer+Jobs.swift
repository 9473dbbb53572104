import Numbering
import Paxos
import Replication
import Wire

extension Sealer {
    /// Does for a job what `next` does for a record.
    func nextJob(_ key: RegisterKey, _ change: Change, after base: Version?) -> (plain: [UInt8], sealed: [UInt8]?)? {
        guard let content = change.next(base.map { addresses.opened(key, $0) }) else { return nil }
        guard let job = BulkJob(content: content), let company = job.company else {
            return (content, concealingAuthor(content))
        }
        // A job keeps its key, which the charter may no longer list.
        let former = base.flatMap { SealedJob(content: $0.content) }
        let kept = keyring.keys.map(\.publicKey).first { former?.envelope.readers == [$0.name] }
        guard let own = kept ?? directory?.holder(named: company)?.key, let key = keyring.key(between: own, and: own)
        else { return nil }
        let sealed = SealedJob.content(sealing: content, summary: JobSummary(job).content, with: key)
        return sealed.count > RecordCodec.byteLimit ? nil : (content, concealingAuthor(sealed) ?? sealed)
    }

    /// Seals a job from before its company had a key, and the author of any job. Returns `nil` if nothing is left to seal.
    func sealing(job content: [UInt8]) -> [UInt8]? {
        guard directory?.sealsEverything == true, var job = BulkJob(content: content), job.touchesPrivateData,
            let holder = directory?.holder(of: job.caller.ocn ?? job.ocn),
            let key = keyring.key(between: holder.key, and: holder.key) ?? keyring.key(to: holder.key)
        else { return concealingAuthor(content) }
        job.company = holder.company
        let sealed: [UInt8] = SealedJob.content(sealing: job.content, summary: JobSummary(job).content, with: key)
        return concealingAuthor(sealed) ?? sealed
    }

    private func concealingAuthor(_ content: [UInt8]) -> [UInt8]? {
        directory?.sealsEverything == true ? JobAuthor.rewriting(content, Self.pseudonym) : nil
    }
}

extension Records {
    /// A job that no member can open any more would never finish, so it counts as ended.
    func endedJob(_ version: Version) -> JobSummary? {
        guard let job = JobSummary(content: version.content) else { return nil }
        if job.step.isEnd { return job }
        guard let sealed = SealedJob(content: version.content) else { return nil }
        return tables.companies.keys?.holder(reading: sealed.envelope) == nil ? job : nil
    }
}
