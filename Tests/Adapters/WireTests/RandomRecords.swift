import Numbering

extension Maker {
    mutating func element<Element>(_ elements: [Element]) -> Element {
        elements[Int.random(in: 0..<elements.count, using: &random)]
    }

    mutating func text(atMost count: Int = 20) -> String {
        String(array(atMost: count) { $0.element(Array("abcXYZ 019-é漢🎈")) })
    }

    mutating func time() -> Timestamp {
        Timestamp(millisecondsSinceEpoch: chance(8) ? 0 : chance(8) ? .max : anyNumber() >> 20)
    }

    mutating func ocn() -> OCN {
        while true {
            let text = String((0..<4).map { _ in element(Array("0123456789ABCXYZ")) })
            if let ocn = OCN(text) { return ocn }
        }
    }

    mutating func number() -> TelephoneNumber {
        while true {
            if let number = TelephoneNumber(value: anyNumber() >> 14) { return number }
        }
    }

    mutating func identifier() -> Identifier { Identifier(high: anyNumber(), low: anyNumber()) }

    /// Half of them are UUIDs. The rest include uppercase letters and other lengths.
    mutating func requestID() -> RequestID {
        while true {
            let uuid = identifier().uuid
            let text =
                chance()
                ? uuid : chance(4) ? uuid.uppercased() : String(uuid.prefix(.random(in: 1...36, using: &random)))
            if let id = RequestID(text) { return id }
        }
    }

    mutating func mark() -> RequestMark {
        RequestMark(
            id: requestID(),
            digest: UInt32(truncatingIfNeeded: anyNumber()),
            requester: Requester(value: anyNumber())
        )
    }

    mutating func requests() -> RequestRing {
        let entries = array(atMost: chance(8) ? RequestRing.maximumCount : 8) {
            RequestRing.Entry(
                request: $0.mark(),
                operation: $0.element(Operation.allCases),
                version: max($0.counter(), 1),
                time: $0.time(),
                node: UInt16(truncatingIfNeeded: $0.anyNumber()),
                isAttempt: $0.chance()
            )
        }
        return RequestRing(entries)
    }

    /// Mostly that of the last request, as it is in records that commands make.
    mutating func provenance(_ requests: RequestRing) -> Provenance {
        var provenance = Provenance(
            time: time(),
            actor: text(),
            role: element(Role.allCases),
            node: UInt16(truncatingIfNeeded: anyNumber()),
            operation: element(Operation.allCases),
            requestID: requestID(),
            source: optional { $0.text() }
        )
        provenance.trailingAttempts = counter()
        provenance.job = optional { JobMark(start: $0.time(), digest: $0.anyNumber() | 1) }
        if let last = requests.entries.last, !chance(4) {
            provenance.requestID = last.request.id
            if !chance(4) { provenance.operation = last.operation }
        }
        return provenance
    }

    mutating func deactivation() -> Deactivation {
        Deactivation(
            began: anyNumber(),
            confirmed: array(atMost: 7) { UInt16(truncatingIfNeeded: $0.anyNumber()) },
            fenced: array(atMost: 7) { UInt16(truncatingIfNeeded: $0.anyNumber()) },
            epoch: UInt32(truncatingIfNeeded: anyNumber())
        )
    }

    mutating func numberRecord() -> NumberRecord {
        let requests = requests()
        let provenance = provenance(requests)
        var record = NumberRecord(
            id: identifier(),
            number: number(),
            gusi: identifier(),
            state: element(NumberState.allCases),
            stateUntil: optional { $0.time() },
            ocn: optional { $0.ocn() },
            createdAt: chance() ? provenance.time : time(),
            provenance: provenance,
            requests: requests
        )
        record.locks = NumberLocks(rawValue: UInt8(truncatingIfNeeded: anyNumber()))
        record.arrivalLRN = record.ocn == nil ? nil : optional { $0.number() }
        record.custom =
            (optional { $0.element(FieldPrivacy.allCases) }).map {
                [CustomValue(name: "site", text: "Süd", handling: FieldHandling($0, survivesPort: $0 == .public))]
            } ?? []
        record.tenure = optional {
            var mark = TenureMark()
            (mark.version, mark.change) = ($0.anyNumber(), $0.element([.sameOwner, .firstLogIn, .doubtful, .newOwner]))
            (mark.storesPort, mark.ownValues) = ($0.chance(), $0.element([0, 5, 15]))
            return mark
        }
        record.portedFrom = optional { $0.ocn() }
        record.originalOCN = chance() ? record.ocn : optional { $0.ocn() }
        record.allocatedBy = optional { $0.chance() ? requests.entries.first?.request ?? $0.mark() : $0.mark() }
        record.cnam = optional { $0.text() }
        record.certificate = optional { $0.certificate() }
        record.locationZIP = optional { $0.text() }
        record.location = optional { $0.text(atMost: 100) }
        record.otc = optional { $0.text() }
        record.rao = optional { $0.text() }
        record.bsp = optional { $0.text() }
        record.collect = optional { $0.element(CollectCalls.allCases) }
        record.altSPID = optional { $0.ocn() }
        record.serviceIndicator = optional { $0.element(ServiceIndicator.allCases) }
        record.reachability = array(atMost: 3) { $0.reachabilityEntry() }
        record.type = optional { $0.element(LineType.allCases) }
        record.businessClass = optional { $0.element(BusinessClass.allCases) }
        record.notes = optional { $0.text(atMost: 300) }
        record.tags = array(atMost: 3) { $0.text() }
        record.reference = optional { $0.text() }
        record.customer = optional { CustomerID(ocn: $0.ocn(), bits: $0.anyNumber()) }
        record.routingNumber = optional { $0.number() }
        record.gainingRoutingNumber = optional { $0.number() }
        record.pin = optional { $0.portingPIN() }
        record.contacts = contacts()
        record.portProtection = portProtection()
        record.port = optional { $0.port() }
        record.password = optional { $0.bytes(atMost: 48) }
        record.accessCode = optional { $0.oneTimeCode() }
        record.passwordAttempts = attempts()
        record.sessionGeneration = UInt32(truncatingIfNeeded: anyNumber())
        return record
    }

    private mutating func portingPIN() -> PortingPIN {
        PortingPIN(
            hash: bytes(atMost: 48),
            kind: element(PortingPIN.Kind.allCases),
            setAt: time(),
            expiresAt: time()
        )
    }

    private mutating func contacts() -> SubscriberContacts {
        SubscriberContacts(
            mail: optional { SubscriberContact(address: .mail($0.mailAddress()), verifiedAt: $0.time()) },
            telephone: optional { SubscriberContact(address: $0.telephone(), verifiedAt: $0.time()) },
            claim: optional { ContactClaim(address: $0.contactAddress(), code: $0.oneTimeCode()) },
            former: optional { $0.contactAddress() }
        )
    }

    private mutating func contactAddress() -> ContactAddress {
        chance() ? .mail(mailAddress()) : telephone()
    }

    private mutating func telephone() -> ContactAddress {
        chance() ? .sms(number()) : .voice(number())
    }

    private mutating func portProtection() -> PortProtection {
        var protection = PortProtection(
            attempts: attempts(),
            pinChangedAt: optional { $0.time() },
            contactChangedAt: optional { $0.time() }
        )
        protection.passwordResetAt = optional { $0.time() }
        return protection
    }

    private mutating func port() -> NumberPort {
        var port = NumberPort(
            state: element(PortState.allCases.filter { $0 != .idle }),
            gaining: ocn(),
            losing: optional { $0.ocn() },
            hasPIN: chance(),
            requestedAt: time(),
            respondBy: optional { $0.time() },
            dueAt: time(),
            conflictUntil: optional { $0.time() },
            silence: element(PortSilence.allCases),
            approvedAt: optional { $0.time() },
            cause: optional { $0.element(PortCause.allCases) },
            wasDisputed: chance(),
            changedAt: time(),
            changedBy: optional { $0.element(PortParty.allCases) },
            cancelledIn: optional { $0.element(PortState.allCases.filter { $0 != .idle }) },
            order: optional { $0.identifier() },
            orderReschedulings: element([0, 1, 300]),
            details: portDetails(),
            formerCause: optional { $0.element(PortCause.allCases) }
        )
        port.isDismissed = chance()
        port.isSimple = chance()
        port.routing = portRouting()
        port.didSetCallerName = chance()
        port.proposedDueAt = optional { $0.time() }
        port.stoppableUntil = optional { $0.time() }
        port.unroutedFrom = optional { $0.time() }
        port.verdictBy = optional { $0.time() }
        return port
    }

    private mutating func portRouting() -> PortRouting {
        PortRouting(
            routingNumber: optional { $0.number() },
            reachability: array(atMost: 2) { $0.reachabilityEntry() },
            cnam: optional { $0.text() },
            customer: optional { CustomerID(ocn: $0.ocn(), bits: $0.anyNumber()) }
        )
    }

    private mutating func portDetails() -> PortDetails {
        var details = try? PortDetails(
            name: optional { $0.text(atMost: 20) },
            accountNumber: optional { "\($0.anyNumber())" },
            postalCode: chance() ? "10025" : nil,
            authorizedOn: chance() ? "2026-12-24" : nil,
            documentsURL: chance() ? "https://files.example/loa.pdf" : nil
        )
        for _ in 0..<element([0, 0, 2]) {
            details?.conversation.append(PortRemark(party: element(PortParty.allCases), time: time(), text: "Ready?"))
        }
        details?.corrections = element([0, 3])
        return details ?? .none
    }

    mutating func portOrderRecord() -> PortRecord {
        let requests = requests()
        var record = PortRecord(
            id: identifier(),
            gaining: ocn(),
            losing: ocn(),
            state: element(PortStage.allCases),
            numbers: numbers(),
            details: portDetails(),
            placedAt: time(),
            respondBy: time(),
            dueAt: time(),
            silence: element(PortSilence.allCases),
            provenance: provenance(requests)
        )
        record.requests = requests
        record.agreed = numbers()
        for _ in 0..<Int.random(in: 0...2, using: &random) {
            record.removals.append(
                PortRemoval(
                    numbers: numbers(),
                    state: element([.rejected, .cancelled, .expired]),
                    cause: optional { $0.element(PortCause.allCases) },
                    obstacle: chance() ? "port-lock" : nil,
                    at: time(),
                    by: optional { $0.element(PortParty.allCases) }
                )
            )
        }
        record.reference = chance() ? "PO-7" : nil
        record.remarks = chance() ? "Saturday night" : nil
        record.answer = chance() ? "the gate is open" : nil
        record.changedAt = time()
        record.changedBy = optional { $0.element(PortParty.allCases) }
        record.hasLooseEnds = chance()
        record.hasIdleNumbers = chance()
        record.verdictBy = optional { $0.time() }
        record.stoppableUntil = optional { $0.time() }
        record.unroutedFrom = optional { $0.time() }
        if record.state == .approved { record.proposedDueAt = time() }
        record.reschedulings = element([0, 1, 300])
        record.corrects = optional { $0.identifier() }
        record.isDismissed = chance()
        let routings = [.none, portRouting(), portRouting()]
        record.routing = PortOrderRouting(common: portRouting(), numbers: record.asked) { routings[Int($0.value % 3)] }
        record.pin = optional { VerifiedPIN(hash: $0.chance() ? [7, 7] : nil, coolsUntil: $0.time()) }
        return record
    }

    /// As an order keeps them.
    mutating func numbers() -> [TelephoneNumber] {
        .sortedOnce((0..<Int.random(in: 0...40, using: &random)).map { _ in number() })
    }

    private mutating func portAttempts() -> PortAttempts {
        PortAttempts(
            failures: UInt32(truncatingIfNeeded: anyNumber()),
            inFlight: UInt32(truncatingIfNeeded: anyNumber()),
            since: time(),
            lockedUntil: optional { $0.time() }
        )
    }

    private mutating func certificate() -> NumberCertificate {
        NumberCertificate(
            pemChain: text(atMost: 300),
            fingerprint: bytes(atMost: 32),
            serialNumber: text(),
            notBefore: time(),
            notAfter: time()
        )
    }

    private mutating func reachabilityEntry() -> ReachabilityEntry {
        ReachabilityEntry(
            service: text(),
            uri: text(),
            order: UInt16(truncatingIfNeeded: anyNumber()),
            preference: UInt16(truncatingIfNeeded: anyNumber())
        )
    }

    mutating func blockRecord() -> BlockRecord {
        let requests = requests()
        while true {
            let code = UInt32.random(in: 1_000_000...1_999_999, using: &random)
            let digit = optional { UInt8.random(in: 0...9, using: &$0.random) }
            guard let prefix = BlockPrefix(code: code, thousandsDigit: digit) else { continue }
            return BlockRecord(
                prefix: prefix,
                holder: optional { $0.ocn() },
                companyType: optional { $0.element(CompanyType.allCases) },
                routingNumber: optional { $0.number() },
                rateCenter: optional { $0.element([RateCenter("NWYRCYZN01"), RateCenter("Bellevue", state: "WA")]) }
                    ?? nil,
                deactivation: optional { $0.deactivation() },
                provenance: provenance(requests),
                requests: requests
            )
        }
    }

    mutating func areaCodeRecord() -> AreaCodeRecord {
        let requests = requests()
        while true {
            let digits = String((0..<Int.random(in: 1...6, using: &random)).map { _ in element(Array("0123456789")) })
            let latitude = Int32.random(in: -90_000_000...90_000_000, using: &random)
            let longitude = Int32.random(in: -180_000_000...180_000_000, using: &random)
            guard
                let areaCode = AreaCode(countryCode: .random(in: 1...999, using: &random), digits: digits),
                let policy = AgingPolicy(
                    residentialDays: .random(in: 45...90, using: &random),
                    businessDays: .random(in: 45...365, using: &random)
                )
            else { continue }
            return AreaCodeRecord(
                areaCode: areaCode,
                status: element(AreaCodeStatus.allCases),
                kind: element(AreaCodeKind.allCases),
                place: optional { $0.text() },
                country: optional { $0.text() },
                position: chance()
                    ? GeographicPosition(latitudeMicrodegrees: latitude, longitudeMicrodegrees: longitude) : nil,
                timeZone: optional { $0.text() },
                overlay: optional { $0.text() },
                agingPolicy: policy,
                deactivation: optional { $0.deactivation() },
                provenance: provenance(requests),
                requests: requests
            )
        }
    }

    private mutating func routing() -> CarrierRouting {
        CarrierRouting(
            standard: optional { $0.number() },
            areas: array(atMost: 4) {
                CarrierRouting.Area(AreaCode(nanp: .random(in: 0...999, using: &$0.random)), $0.number())
            }
        )
    }

    mutating func ocnRecord() -> OCNRecord {
        let requests = requests()
        var record = OCNRecord(
            ocn: ocn(),
            company: text(atMost: 100),
            state: optional { $0.text() },
            companyType: element(CompanyType.allCases),
            isActive: chance(),
            contacts: array(atMost: 4) {
                OCNRecord.Contact(name: $0.text(), mail: $0.text(), telephone: $0.optional { $0.number() })
            },
            routing: routing(),
            deactivation: optional { $0.deactivation() },
            portAttempts: optional { $0.portAttempts() },
            poolUse: optional {
                PoolUse(month: UInt32($0.anyNumber() >> 40), leased: UInt32($0.anyNumber() >> 40), last: 7)
            },
            provenance: provenance(requests),
            requests: requests
        )
        record.mergers = array(atMost: 2) { $0.identifier() }
        return record
    }

    mutating func carrierCertificate() -> CarrierCertificate {
        let requests = requests()
        return CarrierCertificate(
            ocn: ocn(),
            certificate: certificate(),
            removedAt: optional { $0.time() },
            provenance: provenance(requests),
            requests: requests
        )
    }
}
