extension Timestamp {
    /// Whether a date without a time means the beginning or the end of that day.
    public enum DayEdge: Sendable {
        case beginning
        case end
    }

    /// The format requirement, for error messages.
    public static let typedRule =
        "must be a time with a time zone, such as 2026-01-31T12:00:00Z or 2026-01-31T07:00-05:00"

    /// Parses a time entered by a user or a program, with any UTC offset.
    ///
    /// Seconds are optional, a space can replace `T`, and `UTC` can replace `Z`. A time without a zone is ambiguous and
    /// is rejected unless the caller passes `zone`, for example from a web form. A bare date such as `2026-01-31` means
    /// the beginning or end of that day in UTC, according to `day`, and is rejected if `day` is `nil`.
    package init?(typed text: some StringProtocol, day: DayEdge? = nil, in zone: CivilZone? = nil) {
        var parser = TimeParser(Self.plain(text))
        guard let date = parser.date() else {
            return nil
        }
        let midnight = date.daysSinceEpoch * Int(Self.millisecondsPerDay)
        guard !parser.isAtEnd else {
            guard let day else {
                return nil
            }
            self.init(milliseconds: midnight + (day == .end ? Int(Self.millisecondsPerDay) - 1 : 0))
            return
        }
        guard parser.skip("T") || parser.skip(" "), let time = parser.time(needsSeconds: false) else {
            return nil
        }
        if parser.isAtEnd, let zone {
            self.init(milliseconds: Int(zone.instant(showing: (midnight + time) / 1_000).millisecondsSinceEpoch))
            return
        }
        guard let offset = parser.offset(), parser.isAtEnd else {
            return nil
        }
        self.init(milliseconds: midnight + time - offset)
    }

    /// Returns `nil` for times before 1970 or after 9999.
    private init?(milliseconds: Int) {
        guard milliseconds >= 0, milliseconds <= Int(Timestamp.latest.millisecondsSinceEpoch) else {
            return nil
        }
        self.init(millisecondsSinceEpoch: UInt64(milliseconds))
    }

    /// Converts the text to uppercase ASCII and trims surrounding whitespace.
    private static func plain(_ text: some StringProtocol) -> [UInt8] {
        var bytes: [UInt8] = []
        for scalar in text.unicodeScalars.prefix(64) {
            switch NumberCharacter(scalar) {
            case .plain(let byte): bytes.append(FieldText.isSmall(byte) ? byte - 0x20 : byte)
            case .nothing: break
            case .foreign: bytes.append(scalar.properties.isWhitespace ? 0x20 : 0)
            }
        }
        let space: UInt8 = 0x20
        while bytes.last == space {
            bytes.removeLast()
        }
        return Array(bytes.drop { $0 == space })
    }
}
