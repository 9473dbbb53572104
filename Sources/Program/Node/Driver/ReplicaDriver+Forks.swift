import Paxos
import Registry
import Replication
import Storage
import Wire

/// Hands the displaced versions of forked registers to the registry, and removes their branches from the history.
extension ReplicaDriver {
    package func displaced(limit: Int) async -> [DisplacedValue] {
        await onReaderQueue { $0.displaced(limit: limit).map { DisplacedValue(key: $0.key, version: $0.version) } }
    }

    package func forget(_ value: DisplacedValue) async {
        let key = value.key
        // Only a chosen version shows which of the earlier ones belong to the register.
        guard let chosen = store.chosenVersion(key), !chosen.isPending, var oldest = chosen.version else { return }
        var history = [oldest]
        while oldest.number > 1 {
            let end = oldest.number - 1
            let numbers = end - min(end - 1, Self.historyWindow - 1)...end
            let found = await chain(of: key, numbers, before: oldest, doubting: ownHistory(key, numbers)).versions
            history = found + history
            guard found.count == numbers.count, let first = found.first else { break }
            oldest = first
        }
        // A version that was chosen meanwhile has added a row that the new history lacks.
        guard store.register(key)?.accepted.version == history.last else { return }
        leaveBranch(of: key, displaced: value.version, history: history)
    }
}
