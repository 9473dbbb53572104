import Numbering

extension Charter: WireRecord {
    package static let layout = RecordLayout<Self>(name: "charter", lastField: 5) { writer, record in
        writer.write(record.provenance, record.requests)
        writer.string(3, record.founder)
        for company in record.companies {
            writer.message(4) {
                $0.string(1, company.name)
                for ocn in company.carriers { $0.ocn(2, ocn) }
            }
        }
        for (company, keys) in record.keys.sorted(by: { $0.key < $1.key }) {
            writer.message(5) {
                $0.string(1, company)
                for key in keys { $0.bytes(2, key.bytes) }
            }
        }
    } read: {
        try $0.charter()
    }
}

extension ProtobufReader {
    fileprivate mutating func charter() throws(WireError) -> Charter {
        var (head, founder, companies) = (RecordHead(), "", [MemberCompany]())
        var keys: [String: [CompanyPublicKey]] = [:]
        while let tag = try tag() {
            if try head.read(tag, &self) { continue }
            switch tag {
            case .bytes(3): founder = try string()
            case .bytes(4): companies.append(try company())
            case .bytes(5): try companyKeys(into: &keys)
            default: try skip(tag)
            }
        }
        var charter = Charter(
            founder: founder,
            companies: companies,
            provenance: try head.resolvedProvenance(),
            requests: try head.resolvedRequests()
        )
        charter.keys = keys
        return charter
    }

    private mutating func companyKeys(into all: inout [String: [CompanyPublicKey]]) throws(WireError) {
        var reader = try message()
        var (name, keys) = ("", [CompanyPublicKey]())
        while let tag = try reader.tag() {
            switch tag {
            case .bytes(1): name = try reader.string()
            case .bytes(2): keys.append(try reader.companyKey())
            default: try reader.skip(tag)
            }
        }
        all[name] = keys
    }

    mutating func companyKey() throws(WireError) -> CompanyPublicKey {
        guard let key = CompanyPublicKey(try bytes()) else { throw .invalid("keys") }
        return key
    }

    private mutating func company() throws(WireError) -> MemberCompany {
        var reader = try message()
        var (name, carriers) = ("", [OCN]())
        while let tag = try reader.tag() {
            switch tag {
            case .bytes(1): name = try reader.string()
            case .fixed32(2): carriers.append(try reader.ocn("carriers"))
            default: try reader.skip(tag)
            }
        }
        return MemberCompany(name: name, carriers: carriers)
    }
}
