import Formats

/// A type that declares the members of a JSON object or a query string. `Model` holds the values.
///
/// Each stored property is a `Member`, or another shape whose members are included in this one.
public protocol APIShape: Sendable {
    static var shape: Shape<Self> { get }
}

extension APIShape {
    /// Don't read this while declaring an endpoint, or every command would build every layout.
    package static var layout: Layout { shape.layout }
}

/// The shape of a request's JSON body, or of an object inside that body. Unknown members are rejected.
public protocol RequestBody: APIShape {}

/// The shape of a request's query string. Unknown parameters are rejected, so a misspelled filter is never ignored.
public protocol RequestQuery: APIShape {}

/// The shape of a response, or of an object inside a response. Unknown members are kept, because a newer node can send
/// more members than the client knows.
public protocol ResponseBody: APIShape {}

/// A shape's members, by Swift name and as a list.
public final class Shape<Declaration: APIShape>: Sendable {
    let declaration: Declaration
    package let layout: Layout

    /// Collects the members of a declaration.
    ///
    /// - Parameters:
    ///   - declaration: An instance of the shape.
    ///   - name: The schema's name in the OpenAPI document. Defaults to the name of the type.
    ///   - rules: JSON Schema keywords for rules that involve several members, such as `minProperties`. The handler
    ///     enforces these rules.
    @inline(never)
    package init(_ declaration: Declaration, named name: String? = nil, rules: JSONValue = [:]) {
        self.declaration = declaration
        let role: Layout.Role =
            switch declaration {
            case is any RequestBody: .requestBody
            case is any RequestQuery: .query
            case is any ResponseBody: .response
            default: .none
            }
        let variants = Mirror(reflecting: declaration).children.compactMap { ($0.value as? any VariantOwner)?.variant }
        let slots = variants.isEmpty ? Self.slots(of: declaration) : []
        layout = Layout(name ?? "\(Declaration.self)", role, slots, variants: variants, rules: rules)
    }

    private static func slots(of declaration: Any) -> [Slot] {
        Mirror(reflecting: declaration).children.flatMap { child in
            (child.value as? any SlotOwner).map { [$0.slot] } ?? slots(of: child.value)
        }
    }
}

private protocol SlotOwner {
    var slot: Slot { get }
}

extension Member: SlotOwner {}
