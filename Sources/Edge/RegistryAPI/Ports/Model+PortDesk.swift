import Numbering
import Registry
import RegistryContract

extension PortEntry.Subject {
    package var apiPath: String {
        switch self {
        case .number(let number): "/v1/numbers/\(number)/port"
        case .order(let id): "/v1/port-orders/" + id.uuid
        case .reversal(let id): "/v1/port-reversals/" + id.uuid
        }
    }
}

extension PortDetails {
    /// The remarks, or `nil` if there are none. The caller must already be authorized to see the details.
    var conversationModel: [Model<API.PortRemark>]? {
        let remarks = readable.conversation.map { remark in
            Model<API.PortRemark> { ($0.by, $0.at, $0.text) = (remark.party, remark.time, remark.text) }
        }
        return remarks.isEmpty ? nil : remarks
    }
}

extension Ports {
    /// The contacts of the port's other carrier, or `nil` if the caller gets none.
    func otherDeskModel(gaining: OCN, losing: OCN?, for caller: Caller) -> [Model<API.CarrierContact>]? {
        let contacts = otherDesk(gaining: gaining, losing: losing, for: caller)?.contacts ?? []
        return contacts.isEmpty ? nil : contacts.map { Model<API.CarrierContact>($0) }
    }
}
