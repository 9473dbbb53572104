public import ENUM
public import Numbering

/// Answers DNS queries for one ENUM zone from a route table, without allocating memory.
///
/// It is authoritative only. It does not recurse, transfer the zone or sign answers.
public struct DNSResponder: Sendable {
    /// How a query ended.
    public enum Result: String, CaseIterable, Sendable {
        case noError = "noerror"
        case nameError = "nxdomain"
        case serverFailure = "servfail"
        /// The query was for another zone, or for something that the server does not do.
        case refused
        case malformed
        /// The client's network is not allowed. The listener decides this.
        case denied
    }

    /// The longest response over UDP, which avoids fragmentation on nearly every network.
    public static let longestDatagram = 1_232

    /// Source: RFC 1035, section 4.1.1; RFC 6891, section 9.
    private enum Code: UInt16 {
        case noError = 0, formatError, serverFailure, nameError, notImplemented, refused
        case badVersion = 16
    }

    private enum RecordType {
        static var nameServer: UInt16 { 2 }
        static var startOfAuthority: UInt16 { 6 }
        static var naptr: UInt16 { 35 }
        static var transfers: ClosedRange<UInt16> { 251...252 }
        static var any: UInt16 { 255 }
    }

    /// What a response has besides the question.
    private struct Outcome {
        var code: Code
        var answers: UInt16 = 0
        var authorities: UInt16 = 0
    }

    private let zone: ENUMZone
    private let zoneLength: Int
    /// The data of the NS and SOA records.
    private let nameServerData: [UInt8]
    private let authorityData: [UInt8]

    public init(zone: ENUMZone, nameServer: ENUMZone) {
        func labels(_ name: String) -> [UInt8] {
            name.split(separator: ".").flatMap { [UInt8($0.utf8.count)] + $0.utf8 } + [0]
        }
        self.zone = zone
        zoneLength = zone.name.utf8.count
        nameServerData = labels(nameServer.name)
        authorityData =
            nameServerData + labels(ENUMAuthority.mailbox + "." + zone.name)
            + ENUMAuthority.counters.flatMap { withUnsafeBytes(of: $0.bigEndian) { Array($0) } }
    }

    /// Writes the response to `message` into `response`, which must hold at least `longestDatagram` bytes. `table` is
    /// `nil` until the server has loaded its data.
    ///
    /// - Returns: The response's length, which is 0 if the message must not be answered.
    public func respond(
        to message: UnsafeRawBufferPointer,
        into response: UnsafeMutableRawBufferPointer,
        isDatagram: Bool,
        table: RouteTable?,
        now: Timestamp
    ) -> (length: Int, result: Result) {
        // Answering a response could start an endless exchange between two servers.
        guard message.count >= DNSQuery.headerLength, message[2] & 0x80 == 0 else { return (0, .malformed) }
        var writer = DNSWriter(response)
        writer.put(message.integer(at: 0))
        writer.put(UInt16(0))
        writer.put(UInt64(0))
        let isStandard = message[2] & 0x78 == 0
        let query = DNSQuery(message)
        guard query.isWellFormed else {
            let code: Code = isStandard ? .formatError : .notImplemented
            writer.set(Self.flags(answering: message, code), at: 2)
            if let edns = query.edns { Self.putOption(edns, code, &writer) }
            return (writer.count, .malformed)
        }
        writer.put(UnsafeRawBufferPointer(rebasing: message[DNSQuery.headerLength..<query.questionEnd]))
        let fullLimit = isDatagram ? min(max(512, query.edns?.payloadSize ?? 0), Self.longestDatagram) : response.count
        writer.limit = fullLimit - (query.edns == nil ? 0 : 11)
        var outcome =
            isStandard ? answer(query, in: message, table: table, now: now, &writer) : Outcome(code: .notImplemented)
        var flags = Self.flags(answering: message, outcome.code)
        if writer.isFull {
            writer.cut(to: query.questionEnd)
            outcome = Outcome(code: outcome.code)
            flags |= 0x0200
        }
        writer.limit = fullLimit
        writer.set(flags, at: 2)
        writer.set(1, at: 4)
        writer.set(outcome.answers, at: 6)
        writer.set(outcome.authorities, at: 8)
        if let edns = query.edns { Self.putOption(edns, outcome.code, &writer) }
        return (writer.count, Self.result(of: outcome.code))
    }

    // MARK: - Header

    /// Copies the opcode and the RD and CD bits from the query, and sets AA for an answer from the zone.
    private static func flags(answering message: UnsafeRawBufferPointer, _ code: Code) -> UInt16 {
        let isAuthoritative = code == .noError || code == .nameError
        return 0x8000 | message.integer(at: 2) & 0x7910 | (isAuthoritative ? 0x0400 : 0) | code.rawValue & 0xF
    }

    private static func putOption(_ edns: DNSQuery.EDNS, _ code: Code, _ writer: inout DNSWriter) {
        writer.set(1, at: 10)
        writer.put(UInt8(0))
        writer.put(DNSQuery.optionType)
        writer.put(UInt16(longestDatagram))
        writer.put(UInt32(code.rawValue >> 4) << 24 | (edns.wantsDNSSEC ? 0x8000 : 0))
        writer.put(UInt16(0))
    }

    private static func result(of code: Code) -> Result {
        switch code {
        case .noError: .noError
        case .nameError: .nameError
        case .serverFailure: .serverFailure
        case .refused, .notImplemented, .badVersion: .refused
        case .formatError: .malformed
        }
    }

    // MARK: - Records

    private func answer(
        _ query: DNSQuery,
        in message: UnsafeRawBufferPointer,
        table: RouteTable?,
        now: Timestamp,
        _ writer: inout DNSWriter
    ) -> Outcome {
        guard query.edns?.version ?? 0 == 0 else { return Outcome(code: .badVersion) }
        let place = withUnsafeTemporaryAllocation(of: UInt8.self, capacity: DNSQuery.longestName) { text in
            query.writeName(of: message, to: text)
            return zone.place(ofQualified: UnsafeBufferPointer(rebasing: text[..<query.nameLength]))
        }
        guard let place, query.recordClass == 1 || query.recordClass == 255, !RecordType.transfers.contains(query.type)
        else { return Outcome(code: .refused) }
        guard let table else { return Outcome(code: .serverFailure) }
        // The question's name ends with the zone's name, so records can point into it.
        let apex = DNSQuery.headerLength + query.nameLength - zoneLength
        var outcome =
            switch place {
            case .nowhere: Outcome(code: .nameError)
            case .apex: answerApex(query.type, &writer)
            case .digits(let digits): Self.answer(digits, query.type, table: table, now: now, &writer)
            }
        if outcome.answers == 0 {
            put(RecordType.startOfAuthority, authorityData, name: apex, ENUMAuthority.numberLifetime, &writer)
            outcome.authorities = 1
        }
        return outcome
    }

    private func answerApex(_ type: UInt16, _ writer: inout DNSWriter) -> Outcome {
        var outcome = Outcome(code: .noError)
        let name = DNSQuery.headerLength
        if type == RecordType.startOfAuthority || type == RecordType.any {
            put(RecordType.startOfAuthority, authorityData, name: name, ENUMAuthority.zoneLifetime, &writer)
            outcome.answers += 1
        }
        if type == RecordType.nameServer || type == RecordType.any {
            put(RecordType.nameServer, nameServerData, name: name, ENUMAuthority.zoneLifetime, &writer)
            outcome.answers += 1
        }
        return outcome
    }

    private func put(_ type: UInt16, _ data: [UInt8], name: Int, _ lifetime: UInt32, _ writer: inout DNSWriter) {
        writer.putRecord(name: name, type: type, lifetime: lifetime, length: data.count)
        data.withUnsafeBytes { writer.put($0) }
    }

    private static func answer(
        _ digits: TelephoneNumber,
        _ type: UInt16,
        table: RouteTable,
        now: Timestamp,
        _ writer: inout DNSWriter
    ) -> Outcome {
        let entry = table.entry(of: digits, at: now)
        let name = ENUMName(digits) { entry.route.routedBy != nil }
        var outcome = Outcome(code: name == .absent ? .nameError : .noError)
        guard name == .number, type == RecordType.naptr || type == RecordType.any else { return outcome }
        ENUMRecords.forEach(entry.route, addresses: entry.addresses) { order, preference, service, rule in
            writer.putRecord(
                name: DNSQuery.headerLength,
                type: RecordType.naptr,
                lifetime: ENUMAuthority.numberLifetime,
                length: 9 + service.utf8CodeUnitCount + rule.count
            )
            writer.put(order)
            writer.put(preference)
            writer.put(UInt8(1))
            writer.put(UInt8(ascii: "u"))
            writer.put(text: UnsafeRawBufferPointer(start: service.utf8Start, count: service.utf8CodeUnitCount))
            writer.put(text: rule)
            writer.put(UInt8(0))
            outcome.answers &+= 1
        }
        return outcome
    }
}
