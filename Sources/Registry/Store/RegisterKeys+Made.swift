import Replication
import Wire

extension RegisterKeys {
    /// Returns the record key for an API key ID that this program has generated or validated.
    static func key(madeAPIKey id: String) -> RegisterKey {
        guard let key = key(apiKey: id) else { preconditionFailure("an API key's id is lowercase letters and digits") }
        return key
    }
}
