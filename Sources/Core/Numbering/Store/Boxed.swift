/// A type that has a special value, `none`, to represent missing or empty data.
package protocol Emptiable: Equatable {
    static var none: Self { get }
}

extension Optional: Emptiable where Wrapped: Equatable {}
extension SubscriberContacts: Emptiable {}
extension PortProtection: Emptiable {}

/// Stores a large, rarely used part of a record on the heap. Boxing keeps the record small, which matters because the
/// record is copied at every step of a change.
@propertyWrapper
package struct Boxed<Value: Emptiable & Sendable>: Equatable, Sendable {
    private indirect enum Storage: Equatable, Sendable {
        case empty
        case value(Value)
    }

    private var storage = Storage.empty

    package init() {}

    /// The box itself, for copying the value without unwrapping it.
    package var projectedValue: Self {
        get { self }
        set { self = newValue }
    }

    package var isEmpty: Bool {
        if case .empty = storage { true } else { false }
    }

    package var wrappedValue: Value {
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
    package func hash(into hasher: inout Hasher) {
        hasher.combine(wrappedValue)
    }
}
