import Numbering

extension LineType {
    private static let words: [LineType: Set<String>] = [
        .mobile: ["wireless", "cell", "cellular", "cellphone", "mobilephone", "pcs", "cmrs"],
        .landline: ["pots", "wireline", "fixed", "fixedline", "wired", "analog", "copper", "tdm", "isdn", "pri"],
        .voip: [
            "sip", "siptrunk", "ip", "voiceoverip", "fixedvoip", "nonfixedvoip", "nomadicvoip", "interconnectedvoip",
            "ipes", "hostedvoip",
        ],
        .tollfree: ["tf", "tfn", "8xx", "8yy", "freephone"],
        .nongeographic: ["nongeo"],
    ]

    /// Parses a line type as billing systems spell it, such as `Wireless`, `POTS` or `Toll-Free`.
    init?(listed text: String) {
        if let type = LineType(rawValue: text) {
            self = type
            return
        }
        let word = text.listKey
        guard let type = LineType(rawValue: word) ?? Self.words.first(where: { $0.value.contains(word) })?.key else {
            return nil
        }
        self = type
    }
}
