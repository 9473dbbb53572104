import Numbering

/// What a heading hints at.
///
/// Cells raise a doubt under any heading. A known word only settles the doubt or words it better, so a word that is
/// missing here costs a question.
struct ColumnHeading: Sendable {
    enum Topic: String, CaseIterable {
        case feature = """
            emergency e911 sms mms messaging call calling cnam voicemail vm fax forward forwarding forwarded record \
            recording recorded roaming listed unlisted listing publish published unpublished privacy tax taxable exempt \
            autopay paperless payment paid prepaid postpaid marketing international dnd ported portable pool pooled \
            pooling contaminated retained lock locked
            """
        case attribute = """
            plan tarif tariff product produkt produit package bundle rate price preis prix precio amount betrag charge \
            fee cost mrc nrc balance total currency quantity qty minutes data type typ tipo class category cycle term \
            city town ort stadt ville ciudad county country region address street zip postal site location floor room \
            building warehouse department dept description label note comment remark email mail language zone timezone \
            device model trunk switch lata ext extension rep agent sales invoice order destination friendly display \
            segment context voice primary main tollfree
            """
        case ordinaryDay = """
            start started starting begin beginn activation activated install installed installation create created \
            creation updated modified changed bill billed billing invoice invoiced paid payment last next birth birthday \
            dob since from ported order ordered signed signup loa authorized authorization purchase purchased renew \
            renewed renewal assigned allocated allocation period inservice connected opened added contract promo alta \
            inicio début seit
            """
        case disconnection = """
            disconn disco disc terminat cancel cease deactiv churn portout portedout withdraw revoked kündig kuendig \
            abschalt résili resili baja cessaz opzeg
            """
        case end =
            "end ended enddate termdate endedat stop stopped stopdate closed until thru to expir release ende bis fin hasta"
        case portDay = "port porting portdate portier portab portage foc focdate due duedate ddd cutover desired"
        case otherDeadline = """
            bill billing invoice payment renew renewal contract promo promotion expire expiry expiration vertrag \
            vertragsende contrat contrato
            """
        case customer = """
            customer cust custno custid client account acct ban company business organi organization subscriber tenant owner \
            enduser surname lastname kunde firma konto société abonn empresa cuenta titular klant klient
            """
        case carrier =
            "carrier operator provider spid ocn holder licensee assignee transferred betreiber opérateur operador"
        case losingAccount = """
            account acct acctpin ban btn billing security carrier losing wireless mobile cell login online portal password \
            konto kunde cuenta compte conta
            """
        case contact = "contact fax kontakt"
        case country = "country countries ctry land pays país pais paese nation kraj страна"
        case code = "cc iso prefix code intl vorwahl indicatif indicativo prefijo prefisso ddi"
        case notCountry = "state st province language lang locale sprache langue idioma department dept"
        /// Words that change nothing about a topic.
        case filler = "id name code no num number date day time at on is has enabled flag monthly center phone s"
        /// The subjects of statuses that say nothing about the number itself.
        case otherStatus = "emergency e911 sms messaging call callback cnam port porting address rc ratecenter"

        fileprivate var words: Set<String> { Self.lists[self] ?? [] }

        private static let lists: [Topic: Set<String>] =
            Dictionary(uniqueKeysWithValues: allCases.map { ($0, Set(CellWords.list($0.rawValue))) })
    }

    /// What a heading without spaces, such as `smsstatus`, can be made of.
    private static let vocabulary: Set<String> = Set(Topic.allCases.flatMap(\.words)).union(["status", "state"])

    /// The heading, normalized.
    let name: String
    private let written: String

    init(_ written: String) { (name, self.written) = (written.listKey, String(written.prefix(200))) }

    /// The words in lowercase. A capital after a small letter starts one too, as in `LineUri`.
    var words: [String] {
        let spaced: String = zip(" " + written, written).map { $0.isLowercase && $1.isUppercase ? " \($1)" : "\($1)" }
            .joined()
        return spaced.lowercased().split { !$0.isLetter && !$0.isNumber }.map(String.init)
    }

    /// Whether the heading hints at a topic, if only with a part of a word. That can raise a doubt, but not settle one.
    func isAbout(_ topics: Topic...) -> Bool {
        let hints: [String] = topics.flatMap(\.words)
        return words.contains(where: hints.contains) || name.hasAny(of: hints.filter { $0.count > 4 })
    }

    /// Whether the heading has a whole word of a topic. `Invoiced` doesn't have `voice`, but `hasvoicemail` has `voicemail`.
    func names(_ topics: Topic...) -> Bool {
        (words + [name]).flatMap { $0.parts(among: Self.vocabulary) ?? [] }.contains { word in
            topics.contains { $0.words.contains(word) }
        }
    }

    /// Whether the heading says what divides a column's cells, so that they need not be a status. A yes or no answers the
    /// whole heading, as in `Service Type Active`, so every word must be harmless.
    func explains(_ cells: ColumnCells, as topics: Set<Topic>) -> Bool {
        guard topics.contains(where: { names($0) }) else { return false }
        return !cells.isSwitch || name.parts(among: Set(topics.union([.filler]).flatMap(\.words))) != nil
    }

    /// Whether the column is about a feature of a line. `Ported Out` is not.
    var namesFeature: Bool { names(.feature) && !isAbout(.disconnection) }

    var namesCustomer: Bool {
        if (name == "name" || isAbout(.customer)) && !names(.attribute, .feature) && !suggestsStatus { return true }
        return ["customer", "customername", "account", "accountno", "accountnumber", "accountname"].contains {
            NearestName.isTypo(name, of: $0)
        }
    }

    /// Whether the column seems to be the first line of a postal address.
    var isStreet: Bool {
        name.hasAny(of: ["street", "straße", "strasse", "address1", "addressline"])
            || ["address", "billingaddress", "adresse", "dirección"].contains(name)
    }

    /// Whether a billing file could as well have a contact's number under this heading.
    var isAnyPhone: Bool { ["phone", "telephone", "phonenumber", "telephonenumber", "phoneno"].contains(name) }

    // MARK: - Statuses

    enum Status: Equatable {
        case status
        /// A status, or the state of an address.
        case state
        /// A status, or an amount.
        case usage
        /// A status, or a yes that means that the number is free.
        case availability
        /// A yes or no, with the answer that a number in service has.
        case flag(inService: Bool)
    }

    private static let numberSubjects: [String] = [
        "", "line", "number", "phone", "phonenumber", "tn", "did", "service", "current", "inventory", "assignment",
        "pstnassignment", "lifecycle", "is",
    ]
    private static let otherSubjects: [String] = ["subscriber", "subscription", "account"]
    private static let statuses: [String: Status] = [
        "status": .status, "statuscode": .status, "stat": .status, "disposition": .status, "lifecycle": .status,
        "availability": .availability, "state": .state, "usage": .usage,
    ]
    private static let foreignStatuses: [String] = CellWords.list(
        "estado estatus statut état etat stato zustand situação статус"
    )
    private static let flags: [Bool: [String]] = [
        true: CellWords.list("active inservice inuse assigned aktiv actif activo ativo attivo actief"),
        false: CellWords.list(
            "available spare disconnected suspended inactive terminated canceled deleted gekündigt"
        ),
    ]

    /// The kind of status that the heading plainly names, and whether it is surely the number's, unlike `Account Status`.
    var status: (kind: Status, isOfNumber: Bool)? {
        if Self.foreignStatuses.contains(name) { return (.state, false) }
        for subject in Self.numberSubjects + Self.otherSubjects where name.hasPrefix(subject) {
            let rest = String(name.dropFirst(subject.count))
            let flag = Self.flags.first { $0.value.contains(rest) }.map { Status.flag(inService: $0.key) }
            if let kind = Self.statuses[rest] ?? flag {
                return (kind, !Self.otherSubjects.contains(subject) && name != "usage")
            }
        }
        return nil
    }

    /// Whether a cell under this heading, with the state that it names, speaks against its row's status.
    func contradicts(_ own: InventoryState, with cell: String, meaning other: InventoryState?) -> Bool {
        let kind = status?.kind
        if kind == .state, CellWords.isRegion(cell) { return false }
        guard let answer = CellWords.answer(cell) else {
            return other.map { $0.name != own.name } ?? (own.isAssigned && CellWords.isOutOfService(cell))
        }
        guard case .flag(let inService)? = kind else { return own.isAssigned && !(other?.isAssigned ?? answer) }
        // A line that is not suspended can still be disconnected.
        let deniesEnd = inService || isAbout(.disconnection)
        return answer == inService ? own.isEnded && deniesEnd : own.isAssigned
    }

    /// A wider test than `status`, for inventories, which are expected to have one.
    var suggestsStatus: Bool {
        let words = [
            "status", "state", "stat", "usage", "use", "used", "disposition", "lifecycle", "active", "assigned",
            "assignment", "available", "availability", "inservice", "spare", "enabled",
        ]
        return (words.contains(where: name.hasSuffix) || name.hasPrefix("status")) && !names(.otherStatus)
    }
}
