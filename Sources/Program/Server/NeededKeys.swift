import Foundation
import Logging
import Node
import Numbering
import Registry
import Replication
import Storage

/// Keeps the names of the company's keys in the data directory, so that `company.key` can be checked without the store.
///
/// `e164 doctor` can't open a running node's store. And opening one after a crash indexes its last changes, which must not
/// happen with the wrong keys.
struct NeededKeys: Sendable {
    let file: CompanyKeyFile
    private let path: String
    private let isShared: @Sendable () -> Bool

    init(_ configuration: NodeConfiguration, beside path: String) {
        file = CompanyKeyFile(beside: path)
        self.path = configuration.resolve(configuration.data, beside: path) + "/company-key-names"
        isShared = {
            [MembershipFile(configuration, beside: path).read(), try? configuration.membership()].contains {
                $0?.isShared == true
            }
        }
    }

    private var names: [String] {
        ((try? String(contentsOfFile: path, encoding: .utf8)) ?? "").split(separator: "\n").map(String.init)
    }

    /// One operator seals nothing, so its node starts even if the file is unusable, unless it has restored sealed data.
    func keyring(logger: Logger? = nil) throws -> Keyring {
        do {
            return try file.read(needing: names)
        } catch {
            guard names.isEmpty, !isShared() else { throw error }
            logger?.warning("starting without company keys", metadata: ["reason": "\(error)"])
            return .empty
        }
    }

    /// Follows the charter until it is canceled. A node that has joined learns only here that it lacks a key.
    func follow(_ records: Records, logger: Logger) async {
        var known: [String] = []
        repeat {
            let own = records.knownCharter?.keyNames(of: records.nodeCompany) ?? []
            // Without the keys that opened the restored values, an erasure would leave their rows in the index.
            let names = own.isEmpty ? records.restores.keys.filter(records.keyring.has).map(\.name.description) : own
            guard !names.isEmpty, names != known else { continue }
            known = names
            // If this fails, the next start checks the store and repeats it.
            try? DurableFile.write(names.map { $0 + "\n" }.joined(), to: path)
            guard let key = own.last else { continue }
            do {
                try file.check(records.keyring, has: names)
                logger.notice("the company's private data is sealed", metadata: ["key.name": "\(key)"])
            } catch {
                logger.error(
                    "this node lacks a company key, and won't restart without it",
                    metadata: ["reason": "\(error)"]
                )
            }
        } while (try? await Task.sleep(for: .seconds(1))) != nil
    }
}
