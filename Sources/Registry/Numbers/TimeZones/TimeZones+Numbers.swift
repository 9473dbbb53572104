import Numbering

extension TimeZones {
    /// The time zone of a number's area code, or else the one that its plan gives it.
    static func zone(of number: TelephoneNumber, in records: Records) -> CivilZone {
        let area = records.tables.areaCode(of: number)
        return civilZone(
            area?.timeZone ?? records.tables.policy.plan(of: number)?.timeZone(of: number),
            place: area?.place,
            around: records.now
        ).written(for: records.tables.policy.numbering.customs(of: number.callingCode))
    }
}

extension Records {
    /// The zone in which people read a time about a number. Without a number, it is the home country's main zone.
    package func localZone(of number: TelephoneNumber?) -> CivilZone {
        if let number { return TimeZones.zone(of: number, in: self) }
        let policy = tables.policy.numbering
        let home = policy.customs(of: policy.homePlan?.code)
        return TimeZones.civilZone(home.document["timeZone"]?.description, around: now).written(for: home)
    }
}
