import Numbering
import Replication

/// Where the private values are in a kind of record. The field numbers are those of `proto/records.proto`.
package struct PrivateLayout: Sendable {
    /// Adjacent fields that are sealed as one value, which is stored in the first. They must have the same fate under
    /// every rule, because a node without the key can't tell them apart.
    package struct Slot: Hashable, Sendable {
        /// The fields of the enclosing messages, as digits to the base 1,000.
        fileprivate var path: UInt32 = 0
        /// The name of a custom field.
        fileprivate var name: String?
        fileprivate let fields: ClosedRange<UInt32>
        /// Whether the value is for both carriers of a port, instead of the record's own.
        package var isPorts: Bool = false
        /// Whether the value is a person's, and so follows a number through a port. 0.6.0 can't read it sealed.
        package var isPersonal: Bool = false
        package var isIndexed: Bool = false

        fileprivate static func personal(_ field: UInt32, isIndexed: Bool = false) -> Self {
            Self(fields: field...field, isPersonal: true, isIndexed: isIndexed)
        }
    }

    private var slots: [Slot] = []
    private var messages: [(field: UInt32, layout: PrivateLayout)] = []
    private var isCustomValue: Bool = false

    /// Each detail, and the text of each remark.
    private static let portDetails: Self = Self(
        slots: (1...6).map { Slot(fields: $0...$0, isPorts: true) },
        messages: [(7, Self(slots: [Slot(fields: 3...3, isPorts: true)]))]
    )
    /// The hash of a one-time code.
    private static let code: Self = Self(slots: [.personal(2)])
    /// Both addresses, the claimed one with its code, and the former one.
    private static let contacts: Self = Self(
        slots: [.personal(1, isIndexed: true), .personal(3), Slot(fields: 5...6, isPersonal: true), .personal(7)]
    )
    /// The postal code, the location, notes, tags, the password and the reference. Then the subscriber's code and
    /// contacts, the port's details, and custom values.
    private static let number: Self = Self(
        slots: [
            .personal(15), .personal(16, isIndexed: true), Slot(fields: 28...28),
            Slot(fields: 29...29, isIndexed: true),
            .personal(31), Slot(fields: 63...63, isIndexed: true),
        ],
        messages: [
            (48, code), (51, contacts), (62, Self(messages: [(81, portDetails)])),
            (70, Self(slots: [Slot(fields: 4...4)], isCustomValue: true)),
        ]
    )
    /// The name, the password, the recovery code and the address. Then the one-time code, the passkeys' names, and the
    /// name at the identity provider.
    private static let account: Self = Self(
        slots: [4, 10, 18, ExtensionField.address.rawValue].map { .personal($0) },
        messages: [(12, code), (14, Self(slots: [.personal(4)])), (16, Self(slots: [.personal(2)]))]
    )
    /// The name.
    private static let apiKey: Self = Self(slots: [.personal(4)])
    /// The browser and the network.
    private static let session: Self = Self(slots: [.personal(13), .personal(16)])
    /// The reference, the remarks, the answer and the details.
    private static let portOrder: Self = Self(
        slots: [10, 12, 13].map { Slot(fields: $0...$0, isPorts: true) },
        messages: [(11, portDetails)]
    )
    /// The name, the reference and the contact.
    private static let customer: Self = Self(slots: [Slot(fields: 4...6, isIndexed: true)])
    /// The URL and both secrets.
    private static let hook: Self = Self(slots: [5, 8, 9].map { Slot(fields: $0...$0) })
    /// The client secret.
    private static let identityProvider: Self = Self(slots: [Slot(fields: 6...6)])

    /// Returns `nil` for a kind of record that has no sealed values.
    package static func of(_ key: RegisterKey) -> Self? {
        switch RegisterKeys.kind(of: key) {
        case .number: number
        case .account: account
        case .apiKey: apiKey
        case .session: session
        case .customer: customer
        case .hook: hook
        case .identityProvider: identityProvider
        case .portOrder: portOrder
        default: nil
        }
    }

    package func values(in content: [UInt8]) -> [PrivateValue] {
        var values: [PrivateValue] = []
        _ = rewriting(content) {
            values.append($0)
            return nil
        }
        return values
    }

    /// Replaces the values for which `replacement` returns one. Returns `nil` if it returns none, or if the content is damaged.
    package func rewriting(_ content: [UInt8], _ replacement: (PrivateValue) -> PrivateValue?) -> [UInt8]? {
        content.withUnsafeBytes { try? rewriting($0, path: 0, replacement) }
    }

    private func rewriting(
        _ source: UnsafeRawBufferPointer,
        path: UInt32,
        _ replacement: (PrivateValue) -> PrivateValue?
    ) throws(WireError) -> [UInt8]? {
        try ProtobufReader.splicing(source) { tag, start, reader throws(WireError) in
            try rewriting(tag, at: start, &reader, path: path, replacement)
        }
    }

    /// Reads a field and any others of its value, and returns the fields that replace them.
    private func rewriting(
        _ tag: ProtobufTag,
        at start: Int,
        _ reader: inout ProtobufReader,
        path: UInt32,
        _ replacement: (PrivateValue) -> PrivateValue?
    ) throws(WireError) -> [UInt8]? {
        if let index = messages.firstIndex(where: { tag == .bytes($0.field) }) {
            var custom = reader
            var layout = messages[index].layout
            let bytes = try reader.bytes()
            if layout.isCustomValue {
                let value = try custom.customValue()
                guard value.handling.isSealable else { return nil }
                (layout.slots[0].name, layout.slots[0].isPersonal) = (value.name, value.handling.survivesPort)
            }
            return try layout.rewriting(bytes, path: path * 1_000 + tag.field, replacement).map {
                PrivateValue.field(tag.field, $0)
            }
        }
        guard var slot = slots.first(where: { $0.has(tag) }) else {
            try reader.skip(tag)
            return nil
        }
        slot.path = path
        let first = try reader.bytes()
        let isSealed = PrivateValue.isSealed(first)
        var ahead = reader
        while !isSealed, let next = try ahead.tag(), slot.has(next), try !PrivateValue.isSealed(ahead.bytes()) {
            reader = ahead
        }
        let textCount = isSealed ? first.count - PrivateValue.markCount : nil
        return replacement(PrivateValue(slot: slot, fields: Array(reader.bytes(since: start)), textCount: textCount))?
            .fields
    }
}

extension PrivateLayout.Slot {
    var firstField: UInt32 { fields.lowerBound }

    func has(_ tag: ProtobufTag) -> Bool { fields.contains(tag.field) && tag == .bytes(tag.field) }
}
