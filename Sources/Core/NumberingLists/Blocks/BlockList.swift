import Formats
import Numbering

/// A list of the holders of CO codes and thousands-blocks.
///
/// These formats are recognized:
///
/// - NANPA's CO code assignment records (`State`, `NPA-NXX`, `OCN`, `Use`, ...)
/// - NANPA's thousands-block assignment records (`NPA`, `NXX`, `X`, `STATUS`, ...)
/// - Canada's CO code status report
/// - LERG extracts
/// - This program's own format (`npa, nxx, x, ocn, company_type`), for which the header is optional. This format may
///   also have a `routing_number` column with the block's LRN.
public struct BlockList: NumberingList {
    /// A CO code or block and its holder.
    public struct Entry: Hashable, Sendable {
        public var prefix: BlockPrefix
        public var ocn: OCN
        public var companyType: CompanyType?
        /// The holder's name, or an empty string if the list omits it.
        public var company: String
        /// The block's LRN, or `nil` if the list omits it.
        public var routingNumber: TelephoneNumber?
        package var rateCenter: RateCenter?
    }

    public static let columnsWithoutHeading: [String]? = ["npa", "nxx", "x", "ocn", "company_type"]

    public static let columnNames = areaCodeNames.union(officeCodeNames).union(codeNames).union(blockNames).union(
        ocnNames
    )
    .union(companyTypeNames).union(statusNames).union(companyNames).union(routingNames).union(rateCenterNames)

    private static let countryAdvice = "If the list is not from North America, name its country"
    private static let areaCodeNames: Set<String> = ["npa", "areacode"]
    private static let officeCodeNames: Set<String> = ["nxx", "cocode", "cocodenxx", "officecode", "centralofficecode"]
    private static let codeNames: Set<String> = ["npanxx", "npanxxx", "npanxxblock"]
    private static let blockNames: Set<String> = [
        "x", "block", "blk", "blockid", "blkid", "blockno", "blocknumber", "thousandsblock", "thousandblock",
        "thousandsdigit",
        "thousands", "1000block", "1000sblock",
    ]
    /// The names of the OCN column. Canada's block list also has a column for the CO code holder's OCN, which is
    /// excluded because that carrier may not hold the block.
    private static let ocnNames: Set<String> = ["ocn", "companycode", "operatingcompanynumber", "blockholderocn"]
    private static let companyTypeNames: Set<String> = ["companytype", "ocntype", "category", "ocncategory"]
    private static let statusNames: Set<String> = ["status", "use", "blockstatus", "codestatus", "assignmentstatus"]
    private static let companyNames: Set<String> = ["assignedto", "blockholder", "company", "companyname", "ocnname"]

    private static let routingNames: Set<String> = ["routingnumber", "lrn", "locationroutingnumber"]
    private static let rateCenterNames: Set<String> = [
        "ratecentre", "ratecenter", "ratecentername", "ratecentrename", "ratecenterabbr", "rc", "rcname", "rcabbr",
    ]
    /// The names of the state column. The state is used only together with a rate center, because rate center names are
    /// unique only within a state.
    private static let stateNames: Set<String> = ["state", "rcst", "rcstate", "stateprovince", "province"]

    /// Placeholders that lists use instead of an OCN.
    private static let nobody = Set(["MULT", "NONE"].compactMap { OCN($0) })

    private static let targets = [
        "npa", "nxx", "npa-nxx", "x", "ocn", "company", "company_type", "status", "routing_number", "rate_center",
        "state",
    ]

    public let places: ColumnPlaces
    public var survey: ColumnSurvey?
    private let areaCode: Int?
    private let officeCode: Int?
    /// A combined NPA-NXX column, which may also include the block digit.
    private let code: Int?
    private let block: Int?
    private let ocn: Int
    private let companyType: Int?
    private let status: Int?
    private let company: Int?
    private let routingNumber: Int?
    private let rateCenter: Int?
    private let state: Int?

    package init(_ header: CSVHeader, mapping: ColumnMapping) throws(FieldError) {
        var places = try ColumnPlaces(header, mapping: mapping, targets: Self.targets)
        areaCode = try places.take(Self.areaCodeNames)
        officeCode = try places.take(Self.officeCodeNames)
        code = try places.take(Self.codeNames)
        block = try places.take(Self.blockNames)
        guard areaCode != nil || officeCode != nil || code != nil || block != nil else {
            let rule =
                "is missing: the header row must include npa and nxx, or npa-nxx. " + Self.countryAdvice
            throw FieldError(field: "npa", value: "", rule: rule)
        }
        let advice: String = officeCode == nil && code == nil ? ". " + Self.countryAdvice : ""
        ocn = try places.require(Self.ocnNames, as: "ocn", advice: advice)
        companyType = try places.take(Self.companyTypeNames)
        status = try places.take(Self.statusNames)
        guard code != nil || block != nil || (areaCode != nil && officeCode != nil) else {
            let missing = areaCode == nil ? "npa" : "nxx"
            throw FieldError(
                field: missing,
                value: "",
                rule: "is missing: the header row must include npa and nxx, or npa-nxx"
            )
        }
        if block == nil { try Self.checkForBlocks(places.unknown) }
        company = places.takeFirst(Self.companyNames)
        routingNumber = try places.take(Self.routingNames)
        rateCenter = places.takeFirst(Self.rateCenterNames)
        state = rateCenter == nil ? nil : places.takeFirst(Self.stateNames)
        self.places = places
        survey = ColumnSurvey(ofBlocks: places, hasStatus: status != nil, mapping) { [self] record in
            guard case .entry(let entry) = read(record) else { return nil }
            return BlockCells.Row(entry.prefix, holder: self.places.word(ocn, record))
        }
    }

    /// The name of the column that contains the holders' names, if there is one.
    public var companyColumn: String? { company.map(places.name) }

    /// Rejects an unrecognized column that might hold the block digit. If such a column were ignored, thousands-blocks
    /// would be imported as entire CO codes.
    private static func checkForBlocks(_ columns: [String]) throws(FieldError) {
        for column in columns {
            let name = column.listKey
            // A column about pooling only indicates whether a CO code is divided into blocks, so it can't hold the
            // block digit.
            guard !name.contains("pool"), ["block", "blk", "thousand", "nxxx"].contains(where: name.contains) else {
                continue
            }
            throw FieldError(
                field: column,
                value: "",
                rule: "might contain the thousands-block digit: rename the column to 'x', or remove it"
            )
        }
    }

    package func entry(_ record: CSVRecord) throws(FieldError) -> Entry? {
        let holder = places.word(ocn, record)
        guard !holder.isEmpty else { return nil }
        if let status {
            switch BlockStatus(places.word(status, record)) {
            case .held: break
            case .notHeld: return nil
            case .announced: throw places.problem(status, record, "describes a change that has not taken effect yet")
            case nil:
                throw places.problem(status, record, "must be a block status, such as AS (assigned) or AV (available)")
            }
        }
        guard let holder = OCN(written: holder) else {
            throw places.problem(ocn, record, OCN.rule(for: holder))
        }
        // Skip a placeholder OCN. A CO code that several carriers share has a separate row for each block.
        guard !Self.nobody.contains(holder) else { return nil }
        let companyType = try places.value(companyType, record, CompanyType.listedRule, CompanyType.init(listed:))
        return Entry(
            prefix: try prefix(record),
            ocn: holder,
            companyType: companyType,
            company: places.text(company, record),
            routingNumber: try places.routingNumber(routingNumber, record, in: NumberingPlan.builtIn[0]),
            rateCenter: RateCenter(places.text(rateCenter, record), state: places.text(state, record))
        )
    }

    // MARK: - Block prefix

    package var subjectColumns: [Int] { [areaCode, officeCode, code, block].compactMap(\.self).sorted() }

    package func subject(of record: CSVRecord, _: NumberReader) -> RowSubject? { try? entry(record)?.prefix.subject }

    /// Combines the NPA, NXX and block columns into a prefix, and checks that redundant columns agree.
    private func prefix(_ record: CSVRecord) throws(FieldError) -> BlockPrefix {
        var found: (code: UInt32, part: BlockPart?)?
        if let areaCode, let officeCode {
            found = (try digits(areaCode, record) * 1_000 + digits(officeCode, record), nil)
        }
        if let code {
            guard let text = BlockText(places.text(code, record)) else {
                throw places.problem(
                    code,
                    record,
                    "must be a CO code or a thousands-block, such as 201-200 or 201-200-3"
                )
            }
            try add(text.code, text.part, &found, code, record)
        }
        if let block {
            let word = places.word(block, record)
            if let part = BlockPart(word), let code = found?.code {
                try add(code, part, &found, block, record)
            } else if let text = BlockText(word) {
                try add(text.code, text.part, &found, block, record)
            } else if !word.isEmpty || found == nil {
                throw places.problem(block, record, "must be a digit; for an entire CO code, use 'A' or leave it empty")
            }
        }
        var digit: UInt8?
        if case .thousand(let value) = found?.part { digit = value }
        guard let found, let prefix = BlockPrefix(code: 1_000_000 + found.code, thousandsDigit: digit) else {
            preconditionFailure("one of the columns must contain the six-digit code")
        }
        return prefix
    }

    private func digits(_ place: Int, _ record: CSVRecord) throws(FieldError) -> UInt32 {
        guard let number = BlockText.number(places.word(place, record).utf8, digits: 3) else {
            throw places.problem(place, record, "must be 3 digits")
        }
        return number
    }

    private func add(
        _ code: UInt32,
        _ part: BlockPart?,
        _ found: inout (code: UInt32, part: BlockPart?)?,
        _ place: Int,
        _ record: CSVRecord
    ) throws(FieldError) {
        guard let before = found else {
            found = (code, part)
            return
        }
        guard before.code == code, before.part == nil || part == nil || before.part == part else {
            throw places.problem(place, record, "does not match the block in the preceding columns")
        }
        found = (code, before.part ?? part)
    }
}
