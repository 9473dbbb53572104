import Formats
import Numbering

extension ValueType where Value == OCN {
    package static let ocn = string(
        "must be 4 digits or capital letters",
        schema: ["pattern": "^[0-9A-Za-z]{4}$", "examples": ["9104"]],
        parse: { OCN(written: $0) }
    )
}

extension ValueType where Value == AreaCode {
    package static let areaCode = string(
        "must be an area code, such as 212 or 44-20",
        schema: ["minLength": 1, "maxLength": 20, "examples": ["212"]],
        parse: { AreaCode($0) }
    )
}

extension ValueType where Value == BlockPrefix {
    /// A block's key, for responses.
    package static let block = string(
        "must be a block, such as 1212555, 1212555-1 or 442079460000-442079460999",
        schema: ["pattern": "^1[0-9]{6}(-[0-9])?$|^[2-9][0-9]+-[2-9][0-9]+$", "examples": ["1212736-1"]],
        parse: { BlockPrefix($0) }
    )

    /// A block's key or its written form, for requests.
    package static let blockInput = string(
        BlockPrefix.rule,
        schema: [
            "minLength": 6, "maxLength": .number("\(BlockPrefix.longestText)"), "examples": ["212-736-1", "1212736-1"],
        ],
        parse: { BlockPrefix(written: $0) }
    )
}

extension ValueType where Value == TelephoneNumber {
    /// A number in E.164 format, for responses. Requests use text, because a node accepts any common format.
    package static let number = string(
        "must be a number in E.164 format",
        schema: ["pattern": #"^\+[1-9][0-9]{0,14}$"#],
        parse: { TelephoneNumber(e164: $0) }
    )

    /// An LRN, for requests. Only a plan can check it, so a handler reads its text with `APIConfiguration.lrn`.
    package static let lrn: ValueType = {
        let global = string(TelephoneNumber.routingRule, parse: { TelephoneNumber(routing: $0) })
        return ValueType(
            schema: global.syntax.schema, check: ValueType<String>.text.syntax.check, read: global.read,
            write: global.write)
    }()
}

extension ValueType where Value == Timestamp {
    package static let time = string(
        Timestamp.typedRule,
        schema: ["format": "date-time"],
        parse: { Timestamp($0) ?? Timestamp(typed: $0) }
    )

    /// A time, or a date that stands for the start or the end of that day.
    package static func time(orDay edge: Timestamp.DayEdge) -> ValueType {
        string(
            Timestamp.typedRule + ", or a date such as 2026-01-31 (the \(edge == .end ? "end" : "start") of that day)",
            schema: ["minLength": 10, "maxLength": 40, "examples": ["2026-01-31T12:00:00Z", "2026-01-31"]],
            parse: { Timestamp(typed: $0, day: edge) }
        )
    }
}
