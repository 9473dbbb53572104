/// Requests a block from the registry on behalf of a carrier.
package struct RequestBlock: Sendable {
    package var context: CommandContext
    package var id: BlockRequestID
    package var ocn: OCN
    /// The carrier's record in the OCN table, or `nil` if it has none.
    package var ocnRecord: OCNRecord?
    package var areaCode: UInt16
    /// The area outside +1, which takes the place of `areaCode`.
    package var foreignArea: AreaCode?
    /// The area in any country.
    package var area: AreaCode {
        get { foreignArea ?? AreaCode(nanp: areaCode) }
        set { (areaCode, foreignArea) = (newValue.nanp ?? 0, newValue.nanp == nil ? newValue : nil) }
    }
    /// The area code's status, or `nil` if it has no record.
    package var areaStatus: AreaCodeStatus?
    package var place: String?
    package var isWholeCode: Bool
    package var purpose: String

    package init(
        context: CommandContext,
        id: BlockRequestID,
        ocn: OCN,
        ocnRecord: OCNRecord?,
        areaCode: UInt16,
        areaStatus: AreaCodeStatus?,
        place: String?,
        isWholeCode: Bool,
        purpose: String
    ) {
        self.context = context
        self.id = id
        self.ocn = ocn
        self.ocnRecord = ocnRecord
        self.areaCode = areaCode
        self.areaStatus = areaStatus
        self.place = place
        self.isWholeCode = isWholeCode
        self.purpose = purpose
    }

    /// Decides the outcome from the request's current record and version (`nil` and 0 if it has no record).
    package func decide(current: BlockRequestRecord?, version: UInt64) -> Decision<BlockRequestRecord> {
        var digest = context.digest(of: .requestBlock)
        digest.combine("\(foreignArea?.description ?? String(areaCode)) \(isWholeCode)")
        digest.combine(place)
        digest.combine(purpose)
        return context.decideOnce(.requestBlock, digest, in: current, version: version) { () throws(Refusal) in
            try refuse(refusal ?? (current == nil ? nil : .exists) ?? context.mismatch(with: version))
            let provenance = context.provenance(of: .requestBlock, after: nil)
            var record = BlockRequestRecord(
                id: id,
                ocn: ocn,
                areaCode: areaCode,
                place: place,
                isWholeCode: isWholeCode,
                purpose: purpose,
                account: context.caller.account,
                createdAt: provenance.time,
                provenance: provenance
            )
            record.area = area
            return .write(record)
        }
    }

    private var refusal: Refusal? {
        if let refusal = context.denial(of: .requestBlock, resource: .init(ocn: ocn))
            ?? ocnRecord.refusalAsHolder(ocn)
        {
            return refusal
        }
        guard areaStatus == .open else {
            return .areaCodeClosed
        }
        if let place, let problem = FieldText.problem(in: place, length: 1...60) {
            return .invalid("place", place, problem)
        }
        return FieldText.problem(in: purpose, length: 1...1_000, allowsLines: true).map {
            .invalid("purpose", purpose, $0)
        }
    }
}
