import Formats

/// The values of a request or a response, with a typed property for each member that `Declaration` declares.
///
///     let hook = try await client.v1.hooks.create { $0.url = "https://carrier.example/events" }
///     print(hook.id, hook.createdAt)
///
/// A model keeps the JSON that it was read from, including members that only a newer node knows.
@dynamicMemberLookup
public struct Model<Declaration: APIShape>: Equatable, Sendable {
    private var members: [JSONValue.Member]

    public init() {
        members = []
    }

    /// Creates a model and sets its members. JSON output lists the members in the order in which they were set.
    public init(_ fill: (inout Model) -> Void) {
        members = []
        fill(&self)
    }

    /// Creates a model from JSON, such as the body of a webhook.
    ///
    /// - Throws: A `Violation` if the JSON does not match the declaration.
    public init(checking json: JSONValue) throws(Violation) {
        try Declaration.shape.layout.check(json)
        self.init(unchecked: json)
    }

    package init(unchecked json: JSONValue) {
        members = json.members ?? []
    }

    public var json: JSONValue { .object(members) }

    /// A member's value. Reading a required member of a model that you are still filling in is a programming error.
    public subscript<Value>(dynamicMember path: KeyPath<Declaration, Member<Value>>) -> Value {
        get {
            let member = Declaration.shape.declaration[keyPath: path]
            do {
                return try member.read(position(of: member.slot).map { members[$0].value })
            } catch {
                preconditionFailure("\(error.inside(member.slot.name))")
            }
        }
        set {
            let member = Declaration.shape.declaration[keyPath: path]
            store(member.write(newValue), in: member.slot)
        }
    }

    /// The members that this shape includes from another shape.
    public subscript<Part: APIShape>(dynamicMember path: KeyPath<Declaration, Part>) -> Model<Part> {
        get { Model<Part>(unchecked: json) }
        set {
            let layout = Part.shape.layout
            for member in newValue.members {
                if let slot = layout[member.name] { store(member.value, in: slot) }
            }
        }
    }

    /// A member as text. Set this to send a user's input as it was typed, so that the node validates it. Setting `nil`
    /// omits the member.
    public subscript<Value>(text path: KeyPath<Declaration, Member<Value>>) -> String? {
        get { self[json: path]?.text }
        set { self[json: path] = .string(ifPresent: newValue) }
    }

    /// A member as JSON, or `nil` if it is absent. Values that you set here are not validated until a node reads them.
    public subscript<Value>(json path: KeyPath<Declaration, Member<Value>>) -> JSONValue? {
        get { position(of: Declaration.shape.declaration[keyPath: path].slot).map { members[$0].value } }
        set { store(newValue, in: Declaration.shape.declaration[keyPath: path].slot) }
    }

    private func position(of slot: Slot) -> Int? {
        members.firstIndex { slot.isNamed($0.name) }
    }

    private mutating func store(_ value: JSONValue?, in slot: Slot) {
        switch (position(of: slot), value) {
        case (let position?, let value?): members[position].value = value
        case (let position?, nil): members.remove(at: position)
        case (nil, let value?): members.append(.init(slot.name, value))
        case (nil, nil): break
        }
    }
}
