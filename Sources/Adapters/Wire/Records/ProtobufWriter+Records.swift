import Numbering

extension NumberRecord: WireRecord {
    package static let layout = RecordLayout<Self>(name: "number", lastField: 70, write: { $0.write($1) }) {
        try $0.numberRecord()
    }
}

extension BlockRecord: WireRecord {
    package static let layout = RecordLayout<Self>(name: "block", lastField: 13, write: { $0.write($1) }) {
        try $0.blockRecord()
    }
}

extension ProtobufWriter {
    mutating func write(_ record: NumberRecord) {
        write(record.provenance, record.requests)
        presentBytes(3, high: record.id.high, low: record.id.low)
        varint(4, record.number.value)
        presentBytes(5, high: record.gusi.high, low: record.gusi.low)
        code(6, record.state)
        time(7, record.stateUntil)
        ocn(8, record.ocn)
        if record.createdAt != record.provenance.time { time(9, record.createdAt) }
        if record.originalOCN != record.ocn { presentFixed32(10, record.originalOCN?.packed ?? 0) }
        if let mark = record.allocatedBy { write(mark, among: record.requests) }
        code(13, record.type)
        optionalString(14, record.cnam)
        optionalString(15, record.locationZIP)
        optionalString(16, record.location)
        varint(17, UInt64(record.locks.rawValue))
        ocn(18, record.portedFrom)
        if let certificate = record.certificate { message(19, certificate, NumberCertificate.table) }
        optionalString(20, record.otc)
        optionalString(21, record.rao)
        optionalString(22, record.bsp)
        code(23, record.collect)
        ocn(24, record.altSPID)
        code(25, record.serviceIndicator)
        for entry in record.reachability { message(26) { $0.write(entry) } }
        code(27, record.businessClass)
        optionalString(28, record.notes)
        for tag in record.tags { presentString(29, tag) }
        if let password = record.password { presentBytes(31, password) }
        if let accessCode = record.accessCode { message(48, accessCode, OneTimeCode.table) }
        if record.passwordAttempts != .none { message(49, record.passwordAttempts, AttemptCounter.table) }
        varint(50, UInt64(record.sessionGeneration))
        if !record.$contacts.isEmpty { message(51) { $0.write(record.contacts) } }
        if let pin = record.pin { message(60, pin, PortingPIN.table) }
        if !record.$portProtection.isEmpty { message(61, record.portProtection, PortProtection.table) }
        if let port = record.port { message(62) { $0.write(port) } }
        optionalString(63, record.reference)
        varint(64, record.routingNumber?.value ?? 0)
        varint(65, record.gainingRoutingNumber?.value ?? 0)
        optionalString(66, record.customer?.description)
        if let lrn = record.arrivalLRN {
            varint(67, lrn.value)
            ocn(68, record.ocn)
        }
        if let mark = record.tenure {
            message(69) {
                $0.varint(1, mark.version)
                $0.varint(2, UInt64(mark.change.rawValue))
                $0.varint(3, mark.storesPort ? 1 : 0)
                $0.varint(4, UInt64(mark.ownValues))
            }
        }
        for value in record.custom { message(70) { $0.write(value) } }
    }

    mutating func write(_ record: BlockRecord) {
        write(record.provenance, record.requests)
        varint(3, UInt64(record.prefix.code))
        if let digit = record.prefix.thousandsDigit { presentVarint(4, UInt64(digit)) }
        ocn(5, record.holder)
        code(6, record.companyType)
        if let deactivation = record.deactivation { message(7, deactivation, Deactivation.table) }
        varint(8, record.routingNumber?.value ?? 0)
        optionalString(9, record.rateCenter?.text)
        if record.prefix.isRange { string(10, record.prefix.description) }
        code(11, record.availability)
        for kept in record.keptLRNs {
            message(12) {
                $0.ocn(1, kept.carrier)
                $0.varint(2, kept.lrn.value)
                $0.varint(3, kept.since.millisecondsSinceEpoch)
            }
        }
        if let succession = record.succession { message(13) { $0.write(succession) } }
    }

    // MARK: - Change

    mutating func write(_ provenance: Provenance, _ requests: RequestRing) {
        message(1) { $0.write(provenance, after: requests.entries.last) }
        for entry in requests.entries { message(2) { $0.write(entry, before: provenance.time) } }
    }

    private mutating func write(_ provenance: Provenance, after last: RequestRing.Entry?) {
        varint(1, provenance.time.millisecondsSinceEpoch)
        string(2, provenance.actor)
        code(3, provenance.role)
        varint(4, UInt64(provenance.node))
        if last?.request.id != provenance.requestID || last?.operation != provenance.operation {
            code(5, provenance.operation)
            requestID(6, 7, provenance.requestID)
        }
        optionalString(8, provenance.source)
        varint(9, provenance.trailingAttempts)
        flag(10, provenance.isResealed)
        if let job = provenance.job {
            // Timestamps fit in 48 bits, so the subtraction cannot overflow.
            zigZag(11, Int64(provenance.time.millisecondsSinceEpoch) - Int64(job.start.millisecondsSinceEpoch))
            fixed64(12, job.digest)
        }
    }

    private mutating func write(_ entry: RequestRing.Entry, before present: Timestamp) {
        write(entry.request)
        code(4, entry.operation)
        if entry.version != 1 { varint(5, entry.version) }
        // Timestamps fit in 48 bits, so the subtraction cannot overflow.
        zigZag(6, Int64(present.millisecondsSinceEpoch) - Int64(entry.time.millisecondsSinceEpoch))
        varint(7, entry.request.requester.value)
        flag(8, entry.isAttempt)
        varint(80, UInt64(entry.node))
    }

    private mutating func write(_ mark: RequestMark) {
        requestID(1, 2, mark.id)
        fixed32(3, mark.digest)
    }

    private mutating func write(_ mark: RequestMark, among requests: RequestRing) {
        if let index = requests.entries.firstIndex(where: { $0.request == mark }) {
            varint(11, UInt64(index + 1))
        } else {
            message(12) {
                $0.write(mark)
                $0.varint(7, mark.requester.value)
            }
        }
    }

    private mutating func requestID(_ uuidField: UInt32, _ textField: UInt32, _ id: RequestID) {
        if let uuid = UUIDText.bytes(id.text) {
            presentBytes(uuidField, high: uuid.high, low: uuid.low)
        } else {
            string(textField, id.text)
        }
    }

    // MARK: - Parts

    mutating func write(_ entry: ReachabilityEntry) {
        string(1, entry.service)
        string(2, entry.uri)
        varint(3, UInt64(entry.order))
        varint(4, UInt64(entry.preference))
    }

    mutating func write(_ position: GeographicPosition) {
        zigZag(1, Int64(position.latitudeMicrodegrees))
        zigZag(2, Int64(position.longitudeMicrodegrees))
    }

    mutating func code(_ field: UInt32, _ value: (some WireCoded)?) {
        if let value { varint(field, value.wireCode) }
    }

    mutating func time(_ field: UInt32, _ time: Timestamp?) {
        if let time { presentVarint(field, time.millisecondsSinceEpoch) }
    }

    mutating func ocn(_ field: UInt32, _ ocn: OCN?) {
        if let ocn { fixed32(field, ocn.packed) }
    }

    mutating func optionalString(_ field: UInt32, _ value: String?) {
        if let value { presentString(field, value) }
    }
}
