import Numbering

extension RecordCodec {
    /// Encodes the record, preserving any fields in `base` that a newer release wrote.
    package static func encode(_ record: Proposal, over base: [UInt8]? = nil) -> [UInt8] {
        var writer = ProtobufWriter(capacity: 1_024)
        writer.write(record.provenance, record.requests)
        writer.string(3, record.id)
        writer.string(4, record.request.action)
        writer.settings(5, record.request.arguments)
        writer.string(6, record.request.summary)
        for difference in record.request.preview {
            writer.message(7) {
                $0.string(1, difference.field)
                $0.optionalString(2, difference.old)
                $0.optionalString(3, difference.new)
            }
        }
        writer.string(8, record.author)
        writer.string(9, record.company)
        writer.string(10, record.requestID.text)
        writer.varint(11, record.createdAt.millisecondsSinceEpoch)
        for company in record.approvals { writer.presentString(12, company) }
        for company in record.rejections { writer.presentString(13, company) }
        writer.string(14, record.state.rawValue)
        writer.optionalString(15, record.failure)
        return finish(&writer, base, lastKnownField: 15)
    }

    package static func decodeProposal(_ bytes: [UInt8]) throws(WireError) -> Proposal {
        try decode(bytes, "proposal") { (reader) throws(WireError) in try reader.proposal() }
    }
}

extension ProtobufReader {
    fileprivate mutating func proposal() throws(WireError) -> Proposal {
        var (head, id, author, company, createdAt) = (RecordHead(), "", "", "", Timestamp.epoch)
        var request = Proposal.Request(action: "", arguments: [:], summary: "", preview: [])
        var (requestID, state, failure) = (RequestID?.none, ProposalState?.none, String?.none)
        var (approvals, rejections) = ([String](), [String]())
        while let tag = try tag() {
            if try head.read(tag, &self) { continue }
            switch tag {
            case .bytes(3): id = try string()
            case .bytes(4): request.action = try string()
            case .bytes(5): try setting(into: &request.arguments)
            case .bytes(6): request.summary = try string()
            case .bytes(7): request.preview.append(try difference())
            case .bytes(8): author = try string()
            case .bytes(9): company = try string()
            case .bytes(10): requestID = RequestID(try string())
            case .varint(11): createdAt = try time("created_at")
            case .bytes(12): approvals.append(try string())
            case .bytes(13): rejections.append(try string())
            case .bytes(14): state = ProposalState(rawValue: try string())
            case .bytes(15): failure = try string()
            default: try skip(tag)
            }
        }
        guard let requestID else { throw .invalid("request_id") }
        guard let state else { throw .invalid("state") }
        var record = Proposal(
            id: id,
            request: request,
            author: author,
            company: company,
            requestID: requestID,
            createdAt: createdAt,
            provenance: try head.resolvedProvenance(),
            requests: try head.resolvedRequests()
        )
        (record.approvals, record.rejections, record.state, record.failure) = (approvals, rejections, state, failure)
        return record
    }

    private mutating func difference() throws(WireError) -> Proposal.Difference {
        var reader = try message()
        var (field, old, new) = ("", String?.none, String?.none)
        while let tag = try reader.tag() {
            switch tag {
            case .bytes(1): field = try reader.string()
            case .bytes(2): old = try reader.string()
            case .bytes(3): new = try reader.string()
            default: try reader.skip(tag)
            }
        }
        return Proposal.Difference(field, old: old, new: new)
    }
}
