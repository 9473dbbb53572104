import Numbering
import Registry

extension PortIn {
    /// Notes whether the customer that the routing names is to be added.
    package mutating func readCustomer(isNew: Bool, reference: String?) throws(Problem) {
        guard isNew || reference == nil else { throw .field("customerReference", "is only for a new customer") }
        guard isNew else { return }
        guard case .reference(let name)? = draft.routing.common.changes.customer else {
            throw .field("customer", "must be the new customer's name")
        }
        newCustomer = ListedCustomer(name: name, reference: reference)
    }
}
