import Formats
import Numbering
import Registry
import RegistryContract
import RegistryHTTP

extension JSONWriter {
    /// Writes a number's record with what the registry knows about its carrier, place and port order.
    mutating func number(
        _ entry: Versioned<NumberRecord>,
        in registry: Registry,
        certificateAddress: String? = nil,
        caller: Caller?,
        now: Timestamp
    ) {
        number(
            entry,
            assignee: entry.record.ocn.flatMap(registry.records.tables.company),
            position: registry.numbers.position(of: entry.record),
            certificateAddress: certificateAddress,
            orderReference: registry.portOrderBook.reference(of: entry.record, for: caller),
            caller: caller,
            now: now
        )
    }

    /// Writes a number's record. Fields that the caller may not see are omitted, and fields without a value are null.
    /// Secrets are never written.
    ///
    /// - Parameters:
    ///   - entry: The record and its version.
    ///   - assignee: The name of the company that the OCN belongs to.
    ///   - position: The coordinates of the number's postal code.
    ///   - certificateAddress: The URL where verifiers fetch the certificate, or `nil` to omit it.
    ///   - orderReference: The reference of the number's port order, if the caller may see it.
    ///   - caller: The caller, or `nil` for an anonymous request.
    ///   - now: The time at which to evaluate the certificate's status.
    ///   - isForPortDesk: Whether to include the customer service record (CSR) details of a port. They identify a
    ///     subscriber, so exports and the change feed never include them.
    mutating func number(
        _ entry: Versioned<NumberRecord>,
        assignee: String?,
        position: GeographicPosition? = nil,
        certificateAddress: String? = nil,
        orderReference: String? = nil,
        caller: Caller?,
        now: Timestamp,
        isForPortDesk: Bool = false
    ) {
        let record = entry.record
        beginObject()
        member("number", record.number.description)
        // A version has one state. The end of a reservation or aging period is a version of its own.
        member("state", record.state.rawValue)
        member("state_until", record.stateUntil)
        member("ocn", record.ocn?.description)
        member("assignee", assignee)
        member("cnam", record.shows(.cnam, to: caller) ? record.cnam : nil)
        plain(Self.rows.open, record)
        member("alt_spid", record.altSPID?.description)
        member("lock", record.locks(shownTo: caller).names)
        member("routingNumber", record.routingNumber?.description)
        // One check per access class is enough, because all fields in a class have the same visibility.
        if record.shows(.shared, to: caller) {
            // Other carriers get the location fields as null rather than omitted, because released clients expect the
            // fields to be present.
            let isShown = NumberField.location.isVisible(to: caller, in: record)
            location(isShown ? record.location : nil, zip: isShown ? record.locationZIP : nil, isShown ? position : nil)
            if isShown { plain(Self.rows.personal, record) }
            semiRestricted(record, caller)
        }
        if record.shows(.audited, to: caller) {
            plain(Self.rows.audited, record)
            member("tags", record.tags.first?.isSealed == true ? [SealedPlaceholder.text] : record.tags)
        }
        if record.shows(.private, to: caller) {
            plain(Self.rows.own, record)
            member("customer", record.customer?.description)
        }
        if !record.custom.isEmpty { custom(record.custom(exportedTo: caller)) }
        certificate(record.certificate, certificateAddress, now: now)
        if let port = record.port, record.showsPort(to: caller) {
            name("port")
            self.port(
                port,
                routingNumber: record.gainingRoutingNumber,
                orderReference: orderReference,
                reader: isForPortDesk ? caller : nil,
                now: now
            )
        }
        member("ported_from", record.portedFrom?.description)
        member("original_ocn", record.originalOCN?.description)
        member("id", record.id.uuid)
        member("version", entry.version)
        member("created_at", record.createdAt)
        member("updated_at", record.updatedAt)
        endObject()
    }

    private static let rows = (
        open: fields(in: .public), shared: fields(in: .shared), personal: fields(in: .personal),
        audited: fields(in: .audited), own: fields(in: .private)
    )

    private static func fields(in privacy: FieldPrivacy) -> [PlainField] {
        PlainField.all.filter { $0.handling.privacy == privacy }
    }

    private mutating func plain(_ rows: [PlainField], _ record: NumberRecord) {
        for row in rows {
            name(row.name)
            if let text = row.get(record) { string(text.orPlaceholder) } else { null() }
        }
    }

    private mutating func custom(_ values: [CustomValue]) {
        guard !values.isEmpty else { return }
        name("custom")
        beginObject()
        for value in values {
            name(value.name)
            string(value.text)
        }
        endObject()
    }

    private mutating func location(_ place: String?, zip: String?, _ position: GeographicPosition?) {
        member("location_zip", zip?.orPlaceholder)
        member("location", place?.orPlaceholder)
        // True if the postal code could not be resolved to a place.
        member("location_unresolved", zip != nil && place == nil)
        degrees("latitude", position?.latitudeMicrodegrees)
        degrees("longitude", position?.longitudeMicrodegrees)
    }

    private mutating func semiRestricted(_ record: NumberRecord, _ caller: Caller?) {
        plain(Self.rows.shared, record)
        name("reachability")
        beginArray()
        for entry in record.reachability where record.shows(.reachability, to: caller) {
            beginObject()
            member("service", entry.service)
            member("uri", entry.uri)
            member("order", entry.order)
            member("preference", entry.preference)
            endObject()
        }
        endArray()
        member("gusi", record.gusi.base32)
        member("business_class", record.businessClass?.rawValue)
    }

    private mutating func certificate(_ certificate: NumberCertificate?, _ address: String?, now: Timestamp) {
        name("certificate")
        guard let certificate else {
            null()
            return
        }
        beginObject()
        member("pem", certificate.pemChain)
        member("fingerprint", certificate.fingerprintText)
        member("serial", certificate.serialNumber)
        member("not_before", certificate.notBefore)
        member("not_after", certificate.notAfter)
        member("status", certificate.status(at: now).rawValue)
        if let address { member("url", address) }
        endObject()
    }

    /// Writes an available number.
    mutating func available(_ available: AvailableNumber) {
        beginObject()
        member("number", available.number.description)
        member("state", NumberState.available.rawValue)
        member("ocn", nil as String?)
        member("block_holder", available.blockHolder?.description)
        if !available.holds.isEmpty { member("lock", available.holds.names) }
        member("version", available.version)
        endObject()
    }
}

extension Reply<API.Page<API.Number>> {
    static func written(
        _ page: Page<Versioned<NumberRecord>, some CustomStringConvertible>,
        item: (Versioned<NumberRecord>, inout JSONWriter) -> Void
    ) -> Reply {
        .written { writer in
            writer.beginObject()
            writer.name("items")
            writer.beginArray()
            for entry in page.items { item(entry, &writer) }
            writer.endArray()
            writer.member("next", page.next?.description)
            writer.member("asOf", page.asOf)
            writer.endObject()
        }
    }
}
