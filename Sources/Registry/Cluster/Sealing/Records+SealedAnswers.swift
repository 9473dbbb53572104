import Numbering

/// What a node tells its clients about the private data that it can't read.
extension Records {
    /// Says who can read a `SealedText`. Returns `nil` if this node can, or has given up its key.
    package func refusal(ofReading text: String) -> Refusal? { Envelope(text: text).flatMap(sealer.refusal) }

    /// Returns the refusal of a lookup by name or reference, which this node's index would answer with nothing.
    package func refusal(ofFinding customer: CustomerName?, at carrier: OCN?) -> Refusal? {
        if case .reference? = customer { refusalOfPrivateData(of: carrier) } else { nil }
    }

    /// Whether only another company's nodes can compare a record's password or code. A try here must not count against
    /// its owner, whether or not the record has one, or the version would tell.
    func cannotCompare(_ hash: [UInt8]?, of record: (some StoredRecord)?) -> Bool {
        hash?.isSealed == true
            || tables.companies.stage > .newValues
                && record?.parties.flatMap { sealer.otherCompany(among: $0, ofPort: false) } != nil
    }

    /// Warns if other companies could read the private values that a file has for some carriers.
    func warnings(aboutPrivateDataOf carriers: @autoclosure () -> [OCN]) -> [String] {
        guard knownCharter?.companies.count ?? 0 > 1,
            let ocn = Set(carriers()).filter({ tables.companies.keys?.holder(of: $0) == nil }).min()
        else { return [] }
        return [
            "No company key seals the data of carrier \(ocn), so every member's node can read the customers, notes, tags, references and custom values in this file."
        ]
    }
}
