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

extension [Model<API.CarrierContact>] {
    /// Returns `nil` if there are no contacts to show.
    init?(_ desk: PortDesk?) {
        guard let contacts = desk?.contacts, !contacts.isEmpty else { return nil }
        self = contacts.map { Model<API.CarrierContact>($0) }
    }
}
