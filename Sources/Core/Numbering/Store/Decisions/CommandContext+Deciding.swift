extension CommandContext {
    /// Decides a request that must take effect only once. A retry is answered by `replay`. Otherwise `steps` decide,
    /// and the record that they write is signed as the version after `current`.
    func decideOnce<Record: RegistryRecord>(
        _ operation: Operation,
        _ digest: RequestDigest,
        permittedAs right: Operation? = nil,
        in current: Record?,
        version: UInt64,
        isAttempt: Bool = false,
        steps: () throws(Refusal) -> Decision<Record>
    ) -> Decision<Record> {
        if let answer = replay(of: operation, permittedAs: right, digest: digest, in: current) {
            return answer
        }
        do {
            let decision = try steps()
            guard case .write(var record) = decision else { return decision }
            sign(
                &record,
                operation: operation,
                digest: digest,
                version: version,
                previous: current?.provenance,
                isAttempt: isAttempt
            )
            return .write(record)
        } catch {
            return .refuse(error)
        }
    }

    /// Decides a step whose request ID is not recorded. `steps` run if the caller may perform the operation on common
    /// data and the record exists.
    func decideOnExisting<Record: Sendable>(
        _ operation: Operation,
        _ current: Record?,
        orElse missing: Refusal,
        steps: (Record) -> Decision<Record>
    ) -> Decision<Record> {
        if let denial = denial(of: operation, resource: .common) {
            return .refuse(denial)
        }
        return current.map(steps) ?? .refuse(missing)
    }
}

/// Throws the refusal, if there is one.
func refuse(_ refusal: Refusal?) throws(Refusal) {
    if let refusal { throw refusal }
}
