import Numbering

/// Stops trying the PINs of one list, so that a column of other codes doesn't use up a carrier's wrong PINs for an hour.
package struct WrongPINLimit: Sendable {
    private static let limit = 5

    /// The list's wrong PINs so far.
    var wrong: [PINText]

    func refusal(of pin: PINText) -> Refusal? {
        let untried = { Refusal.field(FieldError(field: "pin", value: "", rule: "was not tried, because " + $0)) }
        if pin.kind == .chosen, wrong.contains(pin) { return untried("it was wrong for another number") }
        return wrong.count < Self.limit ? nil : untried("\(Self.limit) others in the list were wrong")
    }

    /// Returns the items that can be tried together, even if all of their PINs are wrong.
    func admitted<Item>(_ items: [Item], pin: (Item) -> PINText?) -> [Item] {
        var worst = self
        return items.filter { item in
            guard let pin = pin(item) else { return true }
            guard worst.refusal(of: pin) == nil else { return false }
            worst.wrong.append(pin)
            return true
        }
    }
}
