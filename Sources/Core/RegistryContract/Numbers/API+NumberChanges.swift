import Formats
import Numbering

extension API {
    /// The fields that an allocation or an update can set.
    ///
    /// A node validates these fields with `NumberChanges`, which the console and imports also use. A test checks that
    /// this shape has every settable `NumberField`.
    public struct NumberFields: RequestBody {
        public static let shape = Shape(Self())
        public let cnam = Member("cnam", clearable: .text, "The caller name.")
        public let certificate = Member("certificate", clearable: .text, "A certificate chain in PEM format.")
        public let locationZIP = Member("location_zip", clearable: .text)
        public let location = Member("location", clearable: .text)
        public let otc = Member("otc", clearable: .text)
        public let rao = Member("rao", clearable: .text)
        public let bsp = Member("bsp", clearable: .text)
        public let collect = Member("collect", clearable: .text)
        public let altSPID = Member("alt_spid", clearable: .text)
        public let serviceIndicator = Member("service_indicator", clearable: .text)
        public let reachability = Member("reachability", clearable: .reachability)
        public let type = Member("type", clearable: .text)
        public let businessClass = Member("business_class", clearable: .text)
        public let notes = Member("notes", clearable: .text)
        public let tags = Member("tags", clearable: .tags)
        public let reference = Member("reference", clearable: .text)
        public let routingNumber = Member("routingNumber", clearable: .text, "The location routing number (LRN).")
        public let customer = Member("customer", clearable: .text, "The customer's ID or reference.")
        public let addTags = Member("addTags", optional: .tags, "Tags to add to the number's other tags.")
        public let removeTags = Member("removeTags", optional: .tags, "Tags to remove. The number keeps its others.")
        public let keepReachability = Member(
            "keepReachability", optional: .boolean, "Keep `reachability` if the number moves to another customer.")
        public let correctCustomer = Member(
            "correctCustomer", optional: .boolean, "A change of customer corrects the record, and is no disconnection.")
        public let custom = Member(
            "custom", optional: .customValues, "Custom fields by name. An empty value clears its field.")
    }

    public struct ReachabilityDraft: RequestBody {
        public static let shape = Shape(Self())
        public let uri = Member("uri", .text)
        public let service = Member("service", optional: .text, "Defaults to the URI's scheme.")
        public let order = Member("order", .integer(0...65_535), default: 100)
        public let preference = Member("preference", .integer(0...65_535), default: 10)
    }

    /// The carrier to allocate a number to, and the number's initial fields.
    @dynamicMemberLookup
    public struct Allocation: RequestBody {
        public static let shape = Shape(Self())
        public let ocn = ForCarrier().ocn
        public let fields = NumberFields()

        public subscript<Field>(dynamicMember path: KeyPath<NumberFields, Field>) -> Field { fields[keyPath: path] }
    }

    /// The fields to change, of which there must be at least one.
    @dynamicMemberLookup
    public struct NumberUpdate: RequestBody {
        public static let shape = Shape(Self(), rules: ["minProperties": 1])
        public let fields = NumberFields()

        public subscript<Field>(dynamicMember path: KeyPath<NumberFields, Field>) -> Field { fields[keyPath: path] }
    }

    public struct ForCarrier: RequestBody {
        public static let shape = Shape(Self())
        public let ocn = Member("ocn", optional: .ocn, "The carrier to act for. Defaults to your own.")
    }

    public struct Reservation: RequestBody {
        public static let shape = Shape(Self())
        public let ocn = ForCarrier().ocn
        public let days = Member("days", .integer(1...ReserveNumber.maximumDays), default: ReserveNumber.standardDays)
        public let customer = Member("customer", optional: .text, "The ID or reference of the customer that it is for.")
    }

    public struct Delegation: RequestBody {
        public static let shape = Shape(Self())
        public let altSPID = Member("alt_spid", optional: .ocn, "The carrier that the number was provided to.")
    }

    public struct Locks: RequestBody {
        public static let shape = Shape(Self())
        public let locks = Member("locks", optional: .numberLocks, "The locks. Defaults to the lock of your own role.")
    }
}

extension NumberField {
    /// Finds a field by its name in either spelling, such as `location_zip` or `locationZip`.
    package init?(anySpelling name: String) {
        guard let field = NumberField(rawValue: name) ?? Self.byOtherSpelling[name] else { return nil }
        self = field
    }

    private static let byOtherSpelling = Dictionary(
        uniqueKeysWithValues: allCases.map { (Slot.otherSpelling(of: $0.name), $0) }
    )
}

extension TagEdit {
    /// Finds an edit by its name in either spelling, such as `addTags` or `add_tags`.
    package init?(anySpelling name: String) {
        guard
            let edit = Self.allCases.first(where: { name == $0.rawValue || name == Slot.otherSpelling(of: $0.rawValue) }
            )
        else { return nil }
        self = edit
    }
}

extension ValueType where Value == [String] {
    fileprivate static let tags = list(.text).orText { $0.split(separator: ",").map(String.init) }
}

extension ValueType where Value == NumberLocks {
    /// A list of lock names, for requests.
    package static let numberLocks: ValueType = {
        let names = NumberLocks.named.map(\.name)
        let lock = string(
            "must contain only these values: " + names.joined(separator: ", "),
            schema: ["enum": .array(names.map { .string($0) })],
            parse: { name in NumberLocks.named.first { $0.name == name }?.lock }
        )
        let list = ValueType<[NumberLocks]>.list(lock, limit: names.count)
        return ValueType(
            schema: list.syntax.schema,
            check: list.syntax.check,
            read: { (json) throws(Violation) in NumberLocks(try list.read(json)) },
            write: { .array($0.names.map { .string($0) }) }
        )
    }()
}

extension ValueType where Value == [Model<API.ReachabilityDraft>] {
    fileprivate static let reachability = list(.object(API.ReachabilityDraft.self).orText(entry)).orText { [entry($0)] }

    @Sendable private static func entry(_ uri: String) -> Model<API.ReachabilityDraft> { Model { $0.uri = uri } }
}

extension ValueType {
    /// The same type, which a request can also write as one string.
    fileprivate func orText(_ convert: @escaping @Sendable (String) -> Value) -> ValueType {
        ValueType(
            schema: ["anyOf": [syntax.schema, ["type": "string"]]],
            shapes: syntax.shapes,
            check: { (json) throws(Violation) in if json.string == nil { try self.syntax.check(json) } },
            read: { (json) throws(Violation) in if let text = json.string { convert(text) } else { try self.read(json) }
            },
            write: write
        )
    }
}
