import Numbering

/// Random records of people, programs, and carriers' customers.
extension Maker {
    mutating func apiKeyRecord() -> APIKeyRecord {
        let requests = requests()
        var record = APIKeyRecord(
            id: "ab" + text(),
            name: text(),
            role: element(Role.allCases),
            ocn: optional { $0.ocn() },
            salt: bytes(atMost: 64),
            secretHash: bytes(atMost: 32),
            scopes: array(atMost: Operation.allCases.count) { $0.element(Operation.allCases) },
            createdAt: time(),
            expiresAt: optional { $0.time() },
            revokedAt: optional { $0.time() },
            owner: optional { $0.mailAddress() },
            lastUsedAt: optional { $0.time() },
            provenance: provenance(requests),
            requests: requests
        )
        record.makers = array(atMost: 3) { $0.text() }
        record.withheldScopes = array(atMost: 3) { $0.element(Operation.allCases) }
        record.company = element([nil, "alpha"])
        return record
    }

    mutating func hookRecord() -> HookRecord {
        let requests = requests()
        var record = HookRecord(
            id: "ab" + text(),
            ocn: optional { $0.ocn() },
            url: text(),
            subscriptions: array(atMost: 4) { .init($0.element(NumberEvent.Kind.allCases), since: $0.time()) },
            state: element(HookState.allCases),
            secret: bytes(atMost: 60),
            formerSecret: optional { .init(sealed: $0.bytes(atMost: 60), until: $0.time()) },
            createdAt: time(),
            madeBy: text(),
            provenance: provenance(requests),
            requests: requests
        )
        record.company = element([nil, "alpha"])
        return record
    }

    mutating func mailAddress() -> MailAddress {
        while true {
            let text = String((0..<Int.random(in: 3...20, using: &random)).map { _ in element(Array("abc01.-@")) })
            if let mail = MailAddress(text) { return mail }
        }
    }

    mutating func attempts() -> AttemptCounter {
        chance()
            ? .none
            : AttemptCounter(failures: UInt32(truncatingIfNeeded: anyNumber()), lockedUntil: optional { $0.time() })
    }

    mutating func oneTimeCode() -> OneTimeCode {
        OneTimeCode(
            purpose: element(OneTimeCode.Purpose.allCases),
            hash: bytes(atMost: 48),
            expiresAt: time(),
            triesLeft: UInt8(truncatingIfNeeded: anyNumber())
        )
    }

    mutating func accountRecord() -> AccountRecord {
        let requests = requests()
        var record = AccountRecord(
            mail: mailAddress(),
            name: text(),
            role: element(Role.allCases),
            ocn: optional { $0.ocn() },
            customer: optional { CustomerID(ocn: $0.ocn(), bits: $0.anyNumber()) },
            isVerified: chance(),
            isDisabled: chance(),
            createdAt: time(),
            provenance: provenance(requests),
            requests: requests
        )
        record.password = optional { $0.bytes(atMost: 90) }
        record.passwordAttempts = attempts()
        record.accessCode = optional { $0.oneTimeCode() }
        record.sessionGeneration = UInt32(truncatingIfNeeded: anyNumber())
        record.passkeys = (0..<2).compactMap { _ in optional { $0.passkey() } }
        record.recoveryCode = optional { $0.bytes(atMost: 32) }
        record.company = element([nil, "alpha"])
        record.isReadOnly = chance()
        record.linkedCustomers = array(atMost: 2) { CustomerID(ocn: $0.ocn(), bits: $0.anyNumber()) }
        record.passwordResetAt = optional { $0.time() }
        record.providerName = optional { ProviderName(issuer: $0.text(), subject: $0.text()) }
        return record
    }

    private mutating func passkey() -> Passkey {
        Passkey(
            id: bytes(atMost: 32),
            publicKey: bytes(atMost: 91),
            domain: text(),
            name: text(),
            createdAt: time()
        )
    }

    mutating func blockRequestRecord() -> BlockRequestRecord {
        let requests = requests()
        return BlockRequestRecord(
            id: BlockRequestID(bits: anyNumber()),
            ocn: ocn(),
            areaCode: .random(in: 200...999, using: &random),
            place: optional { $0.text() },
            isWholeCode: chance(),
            purpose: text(atMost: 300),
            state: element(BlockRequestRecord.State.allCases),
            block: optional { $0.element([BlockPrefix("1212555"), BlockPrefix("1212555-1")]) } ?? nil,
            reason: optional { $0.text() },
            account: optional { $0.mailAddress() },
            createdAt: time(),
            provenance: provenance(requests),
            requests: requests
        )
    }

    mutating func customerRecord() -> CustomerRecord {
        let requests = requests()
        return CustomerRecord(
            id: CustomerID(ocn: ocn(), bits: anyNumber()),
            name: text(atMost: 100),
            reference: optional { $0.text() },
            contact: optional { OCNRecord.Contact(name: $0.text(), mail: $0.text(), telephone: $0.number()) },
            isRemoved: chance(),
            provenance: provenance(requests),
            requests: requests
        )
    }

    mutating func identityProviderRecord() -> IdentityProviderRecord {
        let requests = requests()
        return IdentityProviderRecord(
            ocn: ocn(),
            issuer: optional { $0.text() },
            clientID: text(),
            clientSecret: optional { $0.bytes(atMost: 60) },
            mailDomains: array(atMost: 3) { $0.text() },
            isRequired: chance(),
            acceptsUnverifiedEmail: chance(),
            generation: UInt32(truncatingIfNeeded: anyNumber()),
            provenance: provenance(requests),
            requests: requests
        )
    }

    mutating func sessionRecord() -> SessionRecord {
        let requests = requests()
        return SessionRecord(
            id: identifier(),
            holder: chance() ? .account(mailAddress()) : .number(number(), gusi: identifier()),
            tokenHash: bytes(atMost: 32),
            generation: UInt32(truncatingIfNeeded: anyNumber()),
            createdAt: time(),
            lastUsedAt: time(),
            expiresAt: time(),
            endedAt: optional { $0.time() },
            client: text(),
            method: optional { maker in
                let methods = [
                    LogInMethod.password, .passkey, .identityProvider(generation: UInt32(maker.anyNumber() % 9)),
                ]
                return maker.element(methods)
            },
            network: text(),
            isStep: chance(),
            provenance: provenance(requests),
            requests: requests
        )
    }
}
