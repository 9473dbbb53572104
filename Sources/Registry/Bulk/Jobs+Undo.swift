import Numbering
import Paxos
import Replication
import Wire

/// Jobs that undo another job. The index lists what that job changed, so they need no plan.
extension Jobs {
    /// Removing a customer waits for the other nodes, and a part must end before the job's node counts as silent.
    private static let customersAtOnce: Int = 200

    /// Returns how many numbers an undo covers, or refuses it.
    func count(undoing id: RequestID, _ caller: Caller) async throws(RequestFailure) -> Int {
        let importing: JobSummary? = try? await storedImport(id, caller: caller)
        let ordering: Version? = await latest(BulkJob.key(id, owner: caller.principal))
        guard importing?.importState?.isEnd != false,
            ordering.map({ JobSummary(content: $0.content) == nil || records.endedJob($0) != nil }) != false
        else {
            throw .rejected(.notYet("undoes", "names a job that is still running; cancel it or wait until it ends"))
        }
        guard await catchUpForImport() else { throw .unavailable(.noQuorum) }
        let (job, limit) = (JobRecords(id, of: caller), records.limits.jobSize)
        let total: ListTotal = await job.count(of: .number, upTo: limit, in: records.registers)
        guard total.isExact else { throw .tooLarge(count: limit + 1, limit: limit) }
        guard total.count == 0, await job.rows(of: .customer, limit: 1, in: records.registers).isEmpty else {
            return total.count
        }
        let rule: String =
            "must be the whole ID of a job of yours that changed numbers or customers; check the list of jobs"
        throw .invalid("undoes", value: id.text, rule: rule)
    }

    /// Returns the numbers of the next part, and corrects the total, which another node may have counted.
    func nextNumbers(of job: inout BulkJob, undoing id: RequestID) async throws(RequestFailure) -> [TelephoneNumber] {
        guard await catchUpForImport() else { throw .unavailable(.noQuorum) }
        let rows: [[UInt8]] = await JobRecords(id, of: job.caller)
            .rows(of: .number, after: job.lastRow, limit: BulkJob.partSize + 1, in: records.registers)
        job.total = max(rows.count > BulkJob.partSize ? job.total : 0, job.position + rows.count)
        job.lastRow = rows.prefix(BulkJob.partSize).last ?? []
        return rows.prefix(BulkJob.partSize).compactMap { JobRecords.key(of: $0).flatMap(RegisterKeys.number) }
    }

    /// Undoes the next customers, which follow the numbers that left them. Returns `false` if there are no more.
    func undoCustomers(of job: inout BulkJob, undoing id: RequestID) async throws(RequestFailure) -> Bool {
        let isBegun: Bool = JobRecords.key(of: job.lastRow).flatMap(RegisterKeys.kind) == .customer
        let rows: [[UInt8]] = await JobRecords(id, of: job.caller)
            .rows(of: .customer, after: isBegun ? job.lastRow : [], limit: Self.customersAtOnce, in: records.registers)
        guard let last = rows.last else { return false }
        let ids: [CustomerID] = rows.compactMap {
            JobRecords.key(of: $0).flatMap { CustomerID(String($0.text.dropFirst())) }
        }
        let undos = Undos(id, job.request, numbers, isTrial: job.step.isTrial)
        guard let count = try? await undos.undo(ids) else { throw .unavailable(.noQuorum) }
        job.customers = .init(done: job.customers.done + count, left: job.customers.left + ids.count - count)
        job.lastRow = last
        return true
    }
}

extension JobSpec {
    /// The spec of a job that undoes another.
    package init(undoing id: RequestID, isDryRun: Bool = false) {
        self.init(operation: .undo, selection: .job, isDryRun: isDryRun)
        undone = id
    }
}
