import Logging
import Numbering
import Paxos
import Replication
import Wire

extension Records {
    /// Indexes the values that this store received while it lacked a key that the node has now.
    ///
    /// The node isn't ready until then, because an import that doesn't find a customer would add it a second time.
    func indexWithNewKeys(logger: Logger?) async {
        var marks: [[UInt8]] = []
        for key in keyring.keys {
            marks += await stored.scan(index: RegistryIndex.unindexedRow(key.publicKey.name)).first(1)
        }
        guard !marks.isEmpty else { return }
        logger?.notice("indexing the private data of a company key that is new to this node: it is ready after that")
        var count = 0
        for prefix in [RegisterKeys.prefix(.customer), RegisterKeys.prefix(.number)] {
            for await page in stored.scan(records: prefix).inSteps(of: Self.batchSize).whole {
                while !hasRoom, !Task.isCancelled { try? await Task.sleep(for: .seconds(1)) }
                guard !Task.isCancelled else { return }
                await index(page.filter(\.accepted.version.mayHaveSealedValues))
                count += page.count
                if count % 1_000_000 < page.count {
                    logger?.notice("still indexing private data", metadata: ["records": "\(count)"])
                }
            }
        }
        await stored.forgetIndex(marks)
    }

    private func index(_ registers: [ScannedRegister]) async {
        guard !registers.isEmpty else { return }
        await stored.addIndex(registers.flatMap { privateRows(of: $0.key, $0.accepted.version) })
        // An erasure that arrived meanwhile must leave no row behind.
        for register in registers {
            guard let latest = stored.local(register.key)?.version, latest != register.accepted.version else {
                continue
            }
            let old = privateRows(of: register.key, register.accepted.version)
            await stored.forgetIndex(Array(old.subtracting(privateRows(of: register.key, latest))))
        }
    }

    /// The other rows are there already, or were removed on purpose.
    private func privateRows(of key: RegisterKey, _ version: Version) -> Set<[UInt8]> {
        func rows(_ keyring: Keyring) -> Set<[UInt8]> {
            var rows = Set(keyring.indexRows(of: key, version))
            keyring.forEachWordRow(of: key, version) { rows.insert($0) }
            return rows
        }
        return rows(keyring).subtracting(rows(.empty))
    }
}
