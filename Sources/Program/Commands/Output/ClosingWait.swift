import Formats
import RegistryClient

/// Waits for a two-phase deactivation to finish, and reports the pending nodes on standard error.
struct ClosingWait {
    let client: RegistryClient
    let output: OutputOptions

    /// Returns the final state of the record `key` (such as `9104`) in the table at `path` (such as `/v1/ocns`).
    func settled(_ record: JSONValue, _ path: String, _ key: String) async -> JSONValue {
        let settled = await client.settled(record, path, key) { nodes in
            guard !output.quiet else { return }
            let list = nodes.map(String.init).joined(separator: ", ")
            Terminal.say("Waiting for node\(nodes.count == 1 ? "" : "s") \(list) to confirm.")
        }
        if settled["waitingFor"] != nil, !output.quiet {
            Terminal.say("The change is still in progress. The nodes will finish it automatically.")
        }
        return settled
    }
}
