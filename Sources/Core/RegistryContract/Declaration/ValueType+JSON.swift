import Formats

extension ValueType {
    /// A value that is written as a string.
    ///
    /// - Parameters:
    ///   - rule: Completes the error message for a string that `parse` rejects, such as `must be an area code`.
    ///   - schema: Further JSON Schema keywords, such as `pattern`. They should reject what `parse` rejects.
    ///   - parse: Returns the value of a string, or `nil` if the string is invalid.
    ///   - print: Returns the string for a value.
    /// - Returns: The type.
    @inline(never)
    package static func string(
        _ rule: String,
        schema: JSONValue = [:],
        parse: @escaping @Sendable (String) -> Value?,
        print: @escaping @Sendable (Value) -> String = { "\($0)" }
    ) -> ValueType {
        ValueType(schema: .object([.init("type", "string")] + (schema.members ?? []))) { (json) throws(Violation) in
            guard let text = json.string else { throw Violation("must be a string, not \(json.kind)") }
            guard let value = parse(text) else { throw Violation(rule, value: text) }
            return value
        } write: {
            .string(print($0))
        }
    }

    /// One of an enum's cases, for requests.
    @inline(never)
    package static func choice(_ type: Value.Type) -> ValueType where Value: RawRepresentable<String> & CaseIterable {
        let names = Value.allCases.map(\.rawValue)
        return string(
            "must be one of " + names.joined(separator: ", "),
            schema: ["enum": .array(names.map { .string($0) })],
            parse: { Spelling.choice(named: $0) },
            print: { $0.rawValue }
        )
    }

    /// One of an enum's cases, for responses. A case that only a newer node knows is read as `nil`.
    @inline(never)
    package static func openChoice<Choice>(_ type: Choice.Type) -> ValueType
    where Value == Choice?, Choice: RawRepresentable<String> & CaseIterable {
        ValueType(
            schema: ValueType<String>.word(among: Choice.allCases.map(\.rawValue)).syntax.schema,
            read: { $0.string.flatMap { Choice(rawValue: $0) } },
            write: { $0.map { .string($0.rawValue) } ?? .null }
        )
    }

    /// A list, with at least `minimum` elements, and at most `limit` elements if that is set.
    @inline(never)
    package static func list<Element>(_ element: ValueType<Element>, minimum: Int = 0, limit: Int? = nil) -> ValueType
    where Value == [Element] {
        let bounds = [minimum > 0 ? "at least \(minimum)" : nil, limit.map { "at most \($0)" }].compactMap(\.self)
        let rule = "must be a list" + (bounds.isEmpty ? "" : " of \(bounds.joined(separator: " and ")) items")
        let schema = JSONValue.object(omittingNil: [
            ("type", "array"), ("minItems", minimum > 0 ? .number("\(minimum)") : nil),
            ("maxItems", limit.map(JSONValue.init(integerLiteral:))), ("items", element.syntax.schema),
        ])
        return ValueType(
            schema: schema,
            shapes: element.syntax.shapes,
            check: { (json) throws(Violation) in
                guard let elements = json.elements, (minimum...(limit ?? .max)).contains(elements.count) else {
                    throw Violation(rule)
                }
                for (index, value) in elements.enumerated() {
                    do throws(Violation) {
                        try element.syntax.check(value)
                    } catch {
                        // The index identifies an object. A plain value is identified by the error's `value`.
                        throw element.syntax.shapes.isEmpty ? error : error.inside(element: index)
                    }
                }
            },
            read: { (json) throws(Violation) in try (json.elements ?? []).map(element.read) },
            write: { .array($0.map(element.write)) }
        )
    }

    /// An object whose member names are data, such as area codes. The members keep their order.
    @inline(never)
    package static func map<Element>(_ element: ValueType<Element>) -> ValueType
    where Value == [(name: String, value: Element)] {
        let schema: JSONValue = ["type": "object", "additionalProperties": element.syntax.schema]
        return ValueType(schema: schema, shapes: element.syntax.shapes) { (json) throws(Violation) in
            guard let members = json.members else { throw Violation("must be an object, not \(json.kind)") }
            return try members.map { (member) throws(Violation) in
                do throws(Violation) {
                    return (member.name, try element.read(member.value))
                } catch {
                    throw error.inside(member.name)
                }
            }
        } write: { members in
            .object(members.map { .init($0.name, element.write($0.value)) })
        }
    }

    /// An object with the members that a shape declares.
    @inline(never)
    package static func object<Inner: APIShape>(_ type: Inner.Type) -> ValueType where Value == Model<Inner> {
        let layout = Inner.shape.layout
        return ValueType(
            schema: layout.reference,
            shapes: [layout],
            check: layout.check,
            read: { Model(unchecked: $0) },
            write: { $0.json }
        )
    }

    /// The same type, or null. Use this type for the elements of lists and maps.
    package var orNull: ValueType<Value?> {
        ValueType<Value?>(
            schema: syntax.schema.allowingNull,
            shapes: syntax.shapes,
            check: { (json) throws(Violation) in if json != .null { try self.syntax.check(json) } },
            read: { (json) throws(Violation) in json == .null ? nil : try self.read(json) },
            write: { $0.map(self.write) ?? .null }
        )
    }
}

extension ValueType where Value == String {
    package static let text = string("", parse: { $0 }, print: { $0 })

    /// One of several words, for responses. A word that only a newer node knows is kept.
    ///
    /// The schema has no `enum`, because a client that is generated from one rejects a whole response for a new word.
    static func word(among words: [String]) -> ValueType {
        string("", schema: ["x-extensible-enum": .array(words.map { .string($0) })], parse: { $0 })
    }

    /// Text of a limited length. An error never repeats the text, because it could be a secret.
    package static func text(_ length: ClosedRange<Int>) -> ValueType {
        let schema: JSONValue = [
            "type": "string", "minLength": .number("\(length.lowerBound)"),
            "maxLength": .number("\(length.upperBound)"),
        ]
        return ValueType(schema: schema) { (json) throws(Violation) in
            let value = try text.read(json)
            guard length.contains(value.unicodeScalars.count) else {
                throw Violation("must have \(length.lowerBound) to \(length.upperBound) characters")
            }
            return value
        } write: {
            .string($0)
        }
    }
}

extension ValueType where Value == Bool {
    package static let boolean = ValueType(
        schema: ["type": "boolean"],
        parse: { (text) throws(Violation) in
            guard let value = Bool(text) else { throw Violation("must be true or false", value: text) }
            return .bool(value)
        },
        read: { (json) throws(Violation) in
            guard let value = json.bool else { throw Violation("must be true or false, not \(json.kind)") }
            return value
        },
        write: { .bool($0) }
    )
}

extension ValueType where Value == Int {
    /// A whole number that is zero or greater.
    package static let count = integer(0...Int.max)

    package static func integer(_ range: ClosedRange<Int>) -> ValueType {
        let isOpen = range.upperBound == .max
        let bounds = isOpen ? "of at least \(range.lowerBound)" : "from \(range.lowerBound) to \(range.upperBound)"
        return ValueType(
            schema: .object(omittingNil: [
                ("type", "integer"), ("minimum", .number("\(range.lowerBound)")),
                ("maximum", isOpen ? nil : .number("\(range.upperBound)")),
            ]),
            parse: { $0.utf8.allSatisfy { (0x30...0x39).contains($0) } ? .number($0) : .string($0) },
            read: { (json) throws(Violation) in
                guard let value = json.integer, range.contains(value) else {
                    throw Violation("must be a whole number " + bounds, value: json.text ?? "")
                }
                return value
            },
            write: { .number(String($0)) }
        )
    }
}

extension ValueType where Value == UInt64 {
    /// A record's version, or another counter that can exceed the range of `Int`.
    package static let version = ValueType(schema: ["type": "integer", "minimum": 0]) { (json) throws(Violation) in
        guard case .number(let text) = json, let value = UInt64(text) else { throw Violation("must be a whole number") }
        return value
    } write: {
        .number(String($0))
    }
}

extension ValueType where Value == Double {
    package static let decimal = decimal(nil)

    package static func decimal(_ range: ClosedRange<Double>?) -> ValueType {
        let rule = "must be a number" + (range.map { " from \($0.lowerBound) to \($0.upperBound)" } ?? "")
        return ValueType(
            schema: .object(omittingNil: [
                ("type", "number"), ("minimum", range.map { .number("\($0.lowerBound)") }),
                ("maximum", range.map { .number("\($0.upperBound)") }),
            ]),
            parse: { .number($0) },
            read: { (json) throws(Violation) in
                guard case .number(let text) = json, let value = Double(text), range?.contains(value) ?? true else {
                    throw Violation(rule, value: json.text ?? "")
                }
                return value
            },
            write: { .number("\($0)") }
        )
    }
}

extension JSONValue {
    /// This JSON Schema, extended to accept null.
    var allowingNull: JSONValue {
        guard case .string(let type) = self["type"] else { return ["anyOf": [self, ["type": "null"]]] }
        let members = (members ?? []).map { member in
            switch member.name {
            case "type": Member("type", [.string(type), "null"])
            case "enum": Member("enum", .array((member.value.elements ?? []) + [.null]))
            default: member
            }
        }
        return .object(members)
    }
}
