import Numbering

/// Table records with a value in every field.
extension Sample {
    static var block: BlockRecord? {
        guard let provenance = sparseNumber?.provenance, let prefix = BlockPrefix("1212555-0") else { return nil }
        return BlockRecord(
            prefix: prefix,
            holder: OCN("9104"),
            companyType: .wireless,
            routingNumber: TelephoneNumber(e164: "+12125550000"),
            provenance: provenance
        )
    }

    static let blockText = #"""
        provenance {
          time: 1790000000000
          actor: "key:ab12cde"
          node: 2
          request_uuid: "\177\f*Rk\035L:\235Rk\034\216O*\020"
        }
        code: 1212555
        thousands_digit: 0
        holder: 959524916
        company_type: WIRELESS
        routing_number: 12125550000

        """#

    static var areaCode: AreaCodeRecord? {
        guard let record = sparseNumber else { return nil }
        return AreaCodeRecord(
            areaCode: AreaCode(nanp: 212),
            status: .closed,
            kind: .nongeographic,
            place: "NY",
            country: "US",
            position: GeographicPosition(latitudeMicrodegrees: 40_712_800, longitudeMicrodegrees: -74_006_000),
            timeZone: "E",
            overlay: "212/332/646",
            provenance: record.provenance,
            requests: record.requests
        )
    }

    static let areaCodeText = #"""
        provenance {
          time: 1790000000000
          actor: "key:ab12cde"
          node: 2
        }
        requests {
          uuid: "\177\f*Rk\035L:\235Rk\034\216O*\020"
          digest: 3735928559
        }
        country_code: 1
        digits: "212"
        status: CLOSED
        kind: NONGEOGRAPHIC
        place: "NY"
        country: "US"
        position {
          latitude: 40712800
          longitude: -74006000
        }
        time_zone: "E"
        overlay: "212/332/646"
        residential_aging_days: 45
        business_aging_days: 90

        """#

    static var ocn: OCNRecord? {
        guard let record = sparseNumber, let ocn = record.ocn else { return nil }
        return OCNRecord(
            ocn: ocn,
            company: "Verizon New York, Inc.",
            state: "NY",
            companyType: .rboc,
            isActive: false,
            contacts: [OCNRecord.Contact(name: "Desk", mail: "desk@carrier-a.example", telephone: record.number)],
            routing: CarrierRouting(
                standard: TelephoneNumber(e164: "+12125550000"),
                areas: [CarrierRouting.Area(AreaCode(nanp: 201), record.number)]
            ),
            provenance: record.provenance,
            requests: record.requests
        )
    }

    static let ocnText = #"""
        provenance {
          time: 1790000000000
          actor: "key:ab12cde"
          node: 2
        }
        requests {
          uuid: "\177\f*Rk\035L:\235Rk\034\216O*\020"
          digest: 3735928559
        }
        ocn: 959524916
        company: "Verizon New York, Inc."
        state: "NY"
        company_type: RBOC
        is_inactive: true
        contacts {
          name: "Desk"
          mail: "desk@carrier-a.example"
          telephone: 12125550123
        }
        routing_number: 12125550000
        area_routing {
          country_code: 1
          digits: "201"
          routing_number: 12125550123
        }

        """#

    static var apiKey: APIKeyRecord? {
        guard let record = sparseNumber else { return nil }
        return APIKeyRecord(
            id: "ab12cdef",
            name: "Billing",
            role: .ocnManager,
            ocn: record.ocn,
            salt: [1, 2, 3],
            secretHash: [4, 5, 6],
            scopes: [.showNumber, .allocateNumber, .readChanges],
            createdAt: time,
            expiresAt: time.adding(days: 1),
            revokedAt: time.adding(days: 2),
            owner: MailAddress("jane@a.example"),
            lastUsedAt: time.adding(days: 3),
            provenance: record.provenance,
            requests: record.requests
        )
    }

    static let apiKeyText = #"""
        provenance {
          time: 1790000000000
          actor: "key:ab12cde"
          node: 2
        }
        requests {
          uuid: "\177\f*Rk\035L:\235Rk\034\216O*\020"
          digest: 3735928559
        }
        id: "ab12cdef"
        name: "Billing"
        role: OCN_MANAGER
        ocn: 959524916
        salt: "\001\002\003"
        secret_hash: "\004\005\006"
        scopes: [SHOW_NUMBER, ALLOCATE_NUMBER, READ_CHANGES]
        created_at: 1790000000000
        expires_at: 1790086400000
        revoked_at: 1790172800000
        owner: "jane@a.example"
        last_used_at: 1790259200000

        """#

    static var hook: HookRecord? {
        guard let record = sparseNumber else { return nil }
        return HookRecord(
            id: "ab12cdef",
            ocn: record.ocn,
            url: "https://a.example/",
            subscriptions: [.init(.release, since: time), .init(.port, since: time)],
            state: .paused,
            secret: [1, 2],
            formerSecret: .init(sealed: [3], until: time.adding(days: 1)),
            createdAt: time,
            madeBy: "jane@a.example",
            provenance: record.provenance,
            requests: record.requests
        )
    }

    static let hookText = #"""
        provenance {
          time: 1790000000000
          actor: "key:ab12cde"
          node: 2
        }
        requests {
          uuid: "\177\f*Rk\035L:\235Rk\034\216O*\020"
          digest: 3735928559
        }
        id: "ab12cdef"
        ocn: 959524916
        url: "https://a.example/"
        subscriptions {
          kind: RELEASE
          since: 1790000000000
        }
        subscriptions {
          kind: PORT
          since: 1790000000000
        }
        state: PAUSED
        secret: "\001\002"
        former_secret: "\003"
        former_secret_until: 1790086400000
        created_at: 1790000000000
        made_by: "jane@a.example"

        """#

    static var account: AccountRecord? {
        guard let record = sparseNumber, let mail = MailAddress("jane@a.example") else { return nil }
        var account = AccountRecord(
            mail: mail,
            name: "Jane Doe",
            role: .ocnManager,
            ocn: record.ocn,
            isVerified: true,
            isDisabled: true,
            createdAt: time,
            provenance: record.provenance,
            requests: record.requests
        )
        account.password = [1]
        account.passwordAttempts = AttemptCounter(failures: 1)
        account.accessCode = code
        account.sessionGeneration = 3
        account.passkeys = [Passkey(id: [4], publicKey: [5], domain: "a.example", name: "Phone", createdAt: time)]
        return account
    }

    static let accountText = #"""
        provenance {
          time: 1790000000000
          actor: "key:ab12cde"
          node: 2
        }
        requests {
          uuid: "\177\f*Rk\035L:\235Rk\034\216O*\020"
          digest: 3735928559
        }
        mail: "jane@a.example"
        name: "Jane Doe"
        role: OCN_MANAGER
        ocn: 959524916
        is_verified: true
        is_disabled: true
        created_at: 1790000000000
        password: "\001"
        password_attempts {
          failures: 1
        }
        access_code {
          purpose: CONTACT
          hash: "\003"
          expires_at: 1790000000000
          tries_left: 5
        }
        session_generation: 3
        passkeys {
          id: "\004"
          public_key: "\005"
          domain: "a.example"
          name: "Phone"
          created_at: 1790000000000
        }

        """#

    static func session(of holder: SessionHolder) -> SessionRecord? {
        guard let record = sparseNumber else { return nil }
        return SessionRecord(
            id: record.id,
            holder: holder,
            tokenHash: [1, 2],
            generation: 3,
            createdAt: time,
            lastUsedAt: time.adding(milliseconds: 1),
            expiresAt: time.adding(milliseconds: 2),
            endedAt: time.adding(milliseconds: 3),
            client: "e164",
            provenance: record.provenance
        )
    }

    /// `holder` contains the lines that identify the session's holder.
    static func sessionText(_ holder: String) -> String {
        #"""
        provenance {
          time: 1790000000000
          actor: "key:ab12cde"
          node: 2
          request_uuid: "\177\f*Rk\035L:\235Rk\034\216O*\020"
        }
        id: "\001\220\363\302{\035|:\235Rk\034\216O*\020"
        \#(holder)
        token_hash: "\001\002"
        generation: 3
        created_at: 1790000000000
        last_used_at: 1790000000001
        expires_at: 1790000000002
        ended_at: 1790000000003
        client: "e164"

        """#
    }
}
