import FileImport
import RegistryClient
import RegistryContract

/// Where to write an import's rejected rows, and the numbers that its file lacks.
struct ImportLists {
    let rejects: String?
    let absent: String?

    /// Fails before the import if a list could not be written after it.
    func check(_ client: RegistryClient, input: String) throws {
        for case (let option, let output?) in [("--rejects", rejects), ("--absent", absent)] {
            try client.refuse(replacingCAWith: output, option: option)
            guard !PrivateFile.would(output, replace: input), rejects != absent else {
                let other: String = rejects == absent ? "the other list" : "the file to import"
                throw UsageProblem("\(option) would replace \(output), which is \(other). Choose another name.")
            }
            _ = try PrivateFile(path: output)
        }
    }

    func save(of job: FollowedImport) async throws {
        guard job.model.report != nil, !Task.isCancelled else { return }
        let api = job.client.v1.imports
        for case (let call, let path?) in [(api.rejected, rejects), (api.absent, absent)] {
            let file = try PrivateFile(path: path)
            try file.write(try await call.adjusted { $0.preferredNode = job.node }.download(job.model.id))
            try file.finish()
        }
    }
}
