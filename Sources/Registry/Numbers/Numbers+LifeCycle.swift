import Numbering
import Wire

/// The life cycle commands other than allocation, update and release.
extension Numbers {
    // MARK: - Taking an available number

    /// Reserves an available number for `ocn`, or for the caller's carrier if `ocn` is `nil`. `ReserveNumber` defines
    /// the allowed range of `days`.
    package func reserve(
        _ number: TelephoneNumber,
        for ocn: OCN?,
        days: Int = ReserveNumber.standardDays,
        changes: NumberChanges = .none,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<NumberRecord> {
        guard let ocn = ocn ?? request.caller.ocn else { throw .rejected(.field(.missingOCN)) }
        let context = records.context(request)
        return try await records.deciding(about: number) {
            let directory: OCN? = request.caller.customerDirectory(for: ocn)
            let named: NumberChanges = try await customers.naming(changes, at: directory, for: [number], request)
            let reserve: ReserveNumber = reservation(of: number, for: ocn, days: days, named, context)
            let command = Command(key: RegisterKeys.key(number), decide: reserve.decide)
            try refuse(earlyRefusal(reserve.refusalWithoutRecord, of: command))
            if named.customer != nil { try await prepare(toReserveBy: [command]) }
            return try await run(command, countedFor: quotaHolder(number, ocn, reserve.claim.facts, context))
        }
    }

    /// Puts an available number into administrative use by the carrier `ocn`.
    ///
    /// If `ocn` is `nil`, the number goes to the caller's carrier, or to the registry itself if the caller has no
    /// carrier.
    package func setAdministrative(
        _ number: TelephoneNumber,
        for ocn: OCN?,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<NumberRecord> {
        let context = records.context(request)
        return try await records.deciding(about: number) {
            let set = SetAdministrative(
                context: context,
                claim: claim(of: ocn ?? request.caller.ocn, to: number),
                id: records.identifiers.recordID(at: context.now),
                gusi: records.identifiers.gusi()
            )
            let command = Command(key: RegisterKeys.key(number), decide: set.decide)
            try refuse(earlyRefusal(set.refusalWithoutRecord, of: command))
            return try await records.run(command)
        }
    }

    /// Returns an aging number to its last carrier, `ocn`, which defaults to the caller's carrier.
    package func reclaim(
        _ number: TelephoneNumber,
        for ocn: OCN?,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<NumberRecord> {
        guard let ocn = ocn ?? request.caller.ocn else { throw .rejected(.field(.missingOCN)) }
        return try await records.deciding(about: number) {
            let reclaims = Reclaims(
                numbers: self,
                context: records.context(request),
                ocn: ocn,
                isTrial: records.isDryRun
            )
            return try await records.run(try await reclaims.commands(for: [number])[0])
        }
    }

    // MARK: - Held numbers

    /// Takes a number out of service.
    package func suspend(_ number: TelephoneNumber, _ request: RegistryRequest) async throws(RequestFailure)
        -> Versioned<NumberRecord>
    {
        try await perform(.suspend, on: number, request)
    }

    /// Returns a number to service for its holder.
    package func resume(_ number: TelephoneNumber, _ request: RegistryRequest) async throws(RequestFailure)
        -> Versioned<NumberRecord>
    {
        try await perform(.resume, on: number, request)
    }

    /// Records that a number was delegated to another carrier or a reseller.
    ///
    /// If `delegate` is `nil`, the field `alt_spid` is left unchanged.
    package func setIntermediate(
        _ number: TelephoneNumber,
        delegate: OCN?,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<NumberRecord> {
        try await records.deciding(about: number) {
            let set = SetIntermediate(
                context: records.context(request),
                number: number,
                delegate: delegate,
                delegateRecord: delegate.flatMap { records.tables.ocn($0)?.record }
            )
            return try await records.run(RegisterKeys.key(number), set.decide)
        }
    }

    /// Sets locks on a number. If `locks` is `nil`, sets the lock that belongs to the caller's role.
    package func lock(
        _ number: TelephoneNumber,
        _ locks: NumberLocks?,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<NumberRecord> {
        try await perform(.lock(locks), on: number, request)
    }

    /// Removes locks from a number. If `locks` is `nil`, removes the lock that belongs to the caller's role.
    package func unlock(
        _ number: TelephoneNumber,
        _ locks: NumberLocks?,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<NumberRecord> {
        try await perform(.unlock(locks), on: number, request)
    }

    // MARK: - Quarantine

    /// Quarantines a number in any state.
    package func quarantine(
        _ number: TelephoneNumber,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<NumberRecord> {
        func command(_ request: RegistryRequest) -> Command<NumberRecord> {
            let context = records.context(request)
            let quarantine = QuarantineNumber(
                context: context,
                number: number,
                id: records.identifiers.recordID(at: context.now),
                gusi: records.identifiers.gusi()
            )
            return Command(key: RegisterKeys.key(number), decide: quarantine.decide)
        }
        return try await records.refereed(request) {
            try await PortOrderExit(portOrderBook, caller: $0.caller).run(command($0), on: number)
        } orPropose: {
            try await records.motion(to: .quarantine, command($0))
        }
    }

    // MARK: - Making commands

    static let reservingFeature: String = "reservations for a customer or as a job"

    /// The previous release would lose a reservation's customer. A request that is refused must not rule out a downgrade.
    func prepare(toReserveBy commands: [Command<NumberRecord>]) async throws(RequestFailure) {
        guard !records.featuresInUse.names.contains(Self.reservingFeature),
            await records.dryRun(commands).contains(where: { $0.refusal == nil })
        else { return }
        try await records.startUsing(Self.reservingFeature)
    }

    func reservation(
        of number: TelephoneNumber,
        for ocn: OCN,
        days: Int,
        _ changes: NumberChanges,
        _ context: CommandContext
    ) -> ReserveNumber {
        var reserve = ReserveNumber(
            context: context,
            claim: claim(of: ocn, to: number),
            days: days,
            id: records.identifiers.recordID(at: context.now),
            gusi: records.identifiers.gusi()
        )
        reserve.changes = changes
        return reserve
    }

    func claim(of ocn: OCN?, to number: TelephoneNumber) -> NumberClaim {
        NumberClaim(
            number: number,
            ocn: ocn,
            ocnRecord: ocn.flatMap { records.tables.ocn($0)?.record },
            facts: facts(about: number),
            policy: policy
        )
    }
}
