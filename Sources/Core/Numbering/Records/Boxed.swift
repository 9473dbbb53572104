/// A value that can be missing, or empty.
public protocol Emptiable: Equatable {
    static var none: Self { get }
}

extension Optional: Emptiable where Wrapped: Equatable {}
extension SubscriberContacts: Emptiable {}
extension PortProtection: Emptiable {}

/// Keeps a large part that is seldom there, or seldom looked at, apart from the rest, which is copied at every step of a change.
@propertyWrapper
public struct Boxed<Value: Emptiable & Sendable>: Equatable, Sendable {
    private indirect enum Storage: Equatable, Sendable {
        case empty
        case value(Value)
    }

    private var storage = Storage.empty

    public init() {}

    /// For handing the part on as it lies.
    public var projectedValue: Self {
        get { self }
        set { self = newValue }
    }

    public var isEmpty: Bool {
        if case .empty = storage { true } else { false }
    }

    public var wrappedValue: Value {
        get {
            switch storage {
            case .empty: .none
            case .value(let value): value
            }
        }
        set { storage = newValue == .none ? .empty : .value(newValue) }
    }
}

extension Boxed: Hashable where Value: Hashable {
    public func hash(into hasher: inout Hasher) {
        hasher.combine(wrappedValue)
    }
}
