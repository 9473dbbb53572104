import Numbering
import Registry

extension PageRequest {
    /// The display of the `address-offer` partial, or `nil` if the customer's numbers share no SIP address.
    func addressOffer(for numbers: [TelephoneNumber], of customer: CustomerName?) async -> Display? {
        guard let caller, caller.carrier != nil, let customer, !numbers.isEmpty,
            let addresses = await site.numbers.sharedAddresses(of: customer, caller: caller)
        else { return nil }
        return [
            "addresses": addresses,
            "shown": LossWords(request: self).shown(addresses, in: NumberField.reachability.name),
            "list": numbers.runs.map(\.typed).joined(separator: "\n"),
        ]
    }
}
