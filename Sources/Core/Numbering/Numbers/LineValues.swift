/// The kind of telephone line (field `type`).
@nonexhaustive(warn)
public enum LineType: String, CaseIterable, Sendable {
    case mobile
    case landline
    case voip
    case tollfree
    case nongeographic
}

/// Whether the line accepts collect calls (field `collect`).
public enum CollectCalls: String, CaseIterable, Sendable {
    case allow
    case deny
}

/// The type of subscriber, which determines the aging period (field `business_class`).
@nonexhaustive(warn)
public enum BusinessClass: String, CaseIterable, Sendable {
    case residential
    case business
}

/// The type of equipment on the line, as an ANI II digit pair (field `service_indicator`).
///
/// The values come from NANPA's list of "ANI II Digits", because the presentation that this registry's design is
/// based on defines the field without listing any values.
package enum ServiceIndicator: String, CaseIterable, Sendable {
    /// Plain old telephone service.
    case ordinary = "00"
    case hotel = "06"
    case specialOperatorHandling = "07"
    /// A PBX station, identified by automatic identified outward dialing (AIOD).
    case pbxStation = "20"
    case coinOrUnknown = "23"
    case coin = "27"
    case inmate = "29"
    case relay = "60"
    case cellularType1 = "61"
    case cellularType2 = "62"
    case cellularRoaming = "63"
    case relayHotel = "66"
    case relayRestricted = "67"
    case privatePayStation = "70"
    case privateVirtualNetwork = "93"
}
