/// What a row of a port-in's list says about its numbers' account at the losing carrier, and about their date.
package struct PortRow: Hashable, Sendable {
    package let details: PortDetails
    /// A day, or a time with or without its UTC offset.
    package let due: String?

    /// The local time at which an order is due if only its day is given.
    private static let usualTime: String = "T22:00"

    package init(details: PortDetails, due: String?) throws(FieldError) {
        if let due, Timestamp(typed: due, day: .beginning, in: .utc) == nil {
            throw FieldError(
                field: "dueAt",
                value: "",
                rule: "must be a date or time, such as 2027-03-15 or 2027-03-15 22:00"
            )
        }
        (self.details, self.due) = (details, due)
    }

    /// A text that is equal for the rows of one account, however they write it.
    package var account: String? {
        details.accountNumber.map { "number " + PortVerdict.account($0) } ?? details.name.map { "name " + $0.listKey }
    }

    /// Returns the row's due date in its numbers' zone. A bare day takes its time from the date of the whole list, if there is one.
    package func dueAt(in zone: CivilZone, otherwise common: Timestamp?) -> Timestamp? {
        guard let due else { return common }
        if let time = Timestamp(typed: due, in: zone) { return time }
        let day = Timestamp(typed: due, day: .beginning)?.description.prefix(10) ?? ""
        let time = common.map { String(zone.reading($0).description.dropFirst(10).prefix(9)) } ?? Self.usualTime
        return Timestamp(typed: day + time, in: zone)
    }
}
