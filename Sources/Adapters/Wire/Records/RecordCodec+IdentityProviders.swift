import Numbering

extension RecordCodec {
    /// Encodes the record, preserving any fields in `base` that a newer release wrote.
    public static func encode(_ record: IdentityProviderRecord, over base: [UInt8]? = nil) -> [UInt8] {
        var writer = ProtobufWriter(capacity: 256)
        writer.write(record)
        return finish(&writer, base, lastKnownField: ProtobufWriter.lastIdentityProviderField)
    }

    public static func decodeIdentityProvider(_ bytes: [UInt8]) throws(WireError) -> IdentityProviderRecord {
        try decode(bytes, "identity_provider") { (reader) throws(WireError) in try reader.identityProviderRecord() }
    }
}

extension ProtobufWriter {
    fileprivate static let lastIdentityProviderField: UInt32 = 11

    fileprivate mutating func write(_ record: IdentityProviderRecord) {
        write(record.provenance, record.requests)
        ocn(3, record.ocn)
        optionalString(4, record.issuer)
        string(5, record.clientID)
        if let secret = record.clientSecret { presentBytes(6, secret) }
        for domain in record.mailDomains { presentString(7, domain) }
        flag(8, record.isRequired)
        varint(9, UInt64(record.generation))
        flag(10, record.acceptsUnverifiedEmail)
        optionalString(11, record.sponsor)
    }
}

extension ProtobufReader {
    fileprivate mutating func identityProviderRecord() throws(WireError) -> IdentityProviderRecord {
        var head = RecordHead()
        var ocn: OCN?
        var issuer: String?
        var sponsor: String?
        var clientID = ""
        var clientSecret: [UInt8]?
        var mailDomains: [String] = []
        var isRequired = false
        var acceptsUnverifiedEmail = false
        var generation: UInt32 = 0
        while let tag = try tag() {
            if try head.read(tag, &self) { continue }
            switch tag {
            case .fixed32(3): ocn = try self.ocn("ocn")
            case .bytes(4): issuer = try string()
            case .bytes(5): clientID = try string()
            case .bytes(6): clientSecret = try byteArray()
            case .bytes(7): mailDomains.append(try string())
            case .varint(8): isRequired = try flag()
            case .varint(9): generation = try number("generation")
            case .varint(10): acceptsUnverifiedEmail = try flag()
            case .bytes(11): sponsor = try string()
            default: try skip(tag)
            }
        }
        guard let ocn else { throw .missing("ocn") }
        var record = IdentityProviderRecord(
            ocn: ocn,
            issuer: issuer,
            clientID: clientID,
            clientSecret: clientSecret,
            mailDomains: mailDomains,
            isRequired: isRequired,
            acceptsUnverifiedEmail: acceptsUnverifiedEmail,
            generation: generation,
            provenance: try head.resolvedProvenance(),
            requests: try head.resolvedRequests()
        )
        record.sponsor = sponsor
        return record
    }
}
