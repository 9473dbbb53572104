import Numbering
import Replication
import Wire

/// A port-out PIN that was just generated or set.
public struct IssuedPIN: Sendable {
    public let expiresAt: Timestamp
    /// A generated PIN, shown only once. The value is `nil` if the number's owner chose the PIN or an earlier attempt
    /// of the request generated it.
    package let pin: PINText?
    public let kind: PortingPIN.Kind
    /// The hold period that currently applies to a port with this PIN, in milliseconds. The number's owner can stop the
    /// port during the hold period.
    public let cooling: Int64
    /// Whether an earlier attempt of the request set the PIN.
    package let isReplay: Bool
}

/// The status of a number's porting PIN, for callers that are allowed to request a PIN.
public struct PINStatus: Sendable {
    /// When the PIN was set, or `nil` if there is no valid PIN.
    public let setAt: Timestamp?
    public let expiresAt: Timestamp?
    public let kind: PortingPIN.Kind?
    /// The number of wrong PINs since the last correct one.
    public let failedAttempts: Int
    /// When the PIN lockout ends, or `nil` if there is none.
    public let lockedUntil: Timestamp?
    /// Whether this registry lets users choose their own PINs.
    public let mayChoose: Bool
}

extension Ports {
    /// Sets the porting PIN to `chosen`, or generates a PIN if `chosen` is `nil`. The new PIN replaces any earlier PIN.
    package func setPIN(
        of number: TelephoneNumber,
        chosen: PINText?,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> IssuedPIN {
        try refuse(records.earlyDenial(of: .setPIN, number, request.caller))
        if let chosen, let error = chosen.refusalAsChoice(for: number) { throw .rejected(.field(error)) }
        let pin = chosen ?? newPIN()
        let hash = try await secrets.hash(of: pin)
        let kind: PortingPIN.Kind = chosen == nil ? .generated : .chosen
        let set = SetPIN(
            context: records.context(request),
            number: number,
            kind: kind,
            hash: hash,
            policy: policy(of: number)
        )
        let command = Command(key: RegisterKeys.key(number), decide: set.decide)
        let entry = try await records.run(command)
        // A request's digest excludes the PIN, so only the stored hash can distinguish a retry from a request that
        // chooses a different PIN.
        if let chosen, entry.isReplay {
            guard try await secrets.hasher.matches(chosen.secret, entry.record.pin?.hash) else {
                throw .rejected(.requestIDReused(.setPIN))
            }
        }
        let careful = await numbers.customers.protecting([entry.record], under: policy)
        let isThis = entry.record.pin?.hash == hash
        return IssuedPIN(
            expiresAt: entry.record.pin?.expiresAt ?? records.now,
            pin: isThis && kind == .generated ? pin : nil,
            kind: kind,
            cooling: entry.record.pin.map {
                careful.cooling(after: $0, entry.record.portProtection, at: records.now)
            } ?? 0,
            isReplay: entry.isReplay
        )
    }

    /// Removes a number's port-out PIN.
    package func clearPIN(of number: TelephoneNumber, _ request: RegistryRequest) async throws(RequestFailure)
        -> Versioned<NumberRecord>
    {
        let clear = ClearPIN(context: records.context(request), number: number)
        return try await records.run(RegisterKeys.key(number), clear.decide)
    }

    /// Returns a number's PIN status to its subscriber, its carrier or a system administrator. No other caller learns
    /// whether a PIN exists.
    package func pinStatus(of number: TelephoneNumber, caller: Caller) async throws(RequestFailure) -> PINStatus {
        let entry = try await numbers.held(number)
        guard let status = pinStatus(in: entry.record, caller: caller) else { throw .rejected(.notHolder) }
        return status
    }

    /// Returns the PIN status from a record that was just read, or `nil` if the caller is not allowed to see it.
    package func pinStatus(in record: NumberRecord, caller: Caller) -> PINStatus? {
        guard records.denial(of: .setPIN, caller: caller, resource: record.resource) == nil else { return nil }
        let now = records.now
        let pin = record.pin.flatMap { $0.isUsable(at: now) ? $0 : nil }
        return PINStatus(
            setAt: pin?.setAt,
            expiresAt: pin?.expiresAt,
            kind: pin?.kind,
            failedAttempts: Int(record.portProtection.attempts.failures),
            lockedUntil: record.portProtection.attempts.lockOut(at: now),
            mayChoose: policy.allowsChosenPINs
        )
    }

    /// Refuses a text that can't be a PIN under the policy. That says nothing about any number, so it is not a guess.
    package func refusal(ofForm pin: PINText?) -> Refusal? {
        guard pin?.kind == .chosen, !policy.allowsChosenPINs else { return nil }
        let rule: String =
            "must be a PIN such as 7Q4M-K2XD-9F3T-5, because this registry has no PINs of only digits; leave out the PIN of an account at the losing carrier"
        return .field(FieldError(field: "pin", value: "", rule: rule))
    }

    func newPIN() -> PINText {
        while true {
            let bits = records.identifiers.bytes(8).reduce(0) { $0 << 8 | UInt64($1) }
            if let pin = PINText(bits: bits) { return pin }
        }
    }
}

extension PINText {
    /// Returns the reason a user may not choose this PIN, if any.
    fileprivate func refusalAsChoice(for number: TelephoneNumber) -> FieldError? {
        guard kind == .chosen else {
            let length = PINText.chosenLength
            return FieldError(
                field: "pin",
                value: "",
                rule: "must have \(length.lowerBound) to \(length.upperBound) digits"
            )
        }
        return weakness(for: number)
    }
}
