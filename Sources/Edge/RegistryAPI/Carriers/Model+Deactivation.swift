import Numbering
import RegistryContract

extension Model<API.Deactivation> {
    init(_ deactivation: Deactivation?, voters: [UInt16]) {
        self.init()
        guard let deactivation else { return }
        let first = deactivation.waitingFor(.confirm, voters: voters)
        self.waitingFor = (first.isEmpty ? deactivation.waitingFor(.fence, voters: voters) : first).map { Int($0) }
    }
}
