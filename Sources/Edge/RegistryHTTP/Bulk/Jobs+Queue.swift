import Numbering
import Registry
import Replication

extension Jobs {
    /// Runs a client's job in its turn. Building a job takes a tenth of its work, so a busy node turns it away before that.
    package func place(_ spec: JobSpec, _ request: RegistryRequest, through queue: RequestQueue)
        async throws(RequestFailure) -> JobReport
    {
        let weight = weight(of: spec)
        let turns = BatchAdmission.mayRefuse(weight) ? queue : nil
        guard await turns?.take(for: request.caller, weight: weight) ?? true else { throw .unavailable(.overloaded) }
        defer { turns?.end(for: request.caller, weight: weight) }
        let report = try await BatchAdmission.unlessRefused { () async throws(RequestFailure) in
            try await place(spec, request)
        }
        guard let report else { throw .unavailable(.overloaded) }
        return report
    }
}
