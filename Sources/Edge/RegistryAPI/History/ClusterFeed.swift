import Formats
import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// Reads this cluster's change feed, and writes its entries with their records, limited to the fields that the caller may see.
///
/// This writes `API.Change` and `API.ChangePage` by hand, because a snapshot has millions of number records.
struct ClusterFeed: Controller {
    let cluster: String?
    let registry: Registry

    init(_ registry: Registry, _ configuration: APIConfiguration) {
        cluster = configuration.clusterID
        self.registry = registry
    }

    func list(
        from start: Changes.Start,
        kinds: Set<RegistryChange.Kind> = Set(RegistryChange.Kind.allCases),
        limit: Int,
        caller: Caller
    ) async throws(RequestFailure) -> ChangePage {
        try await changes.list(from: start, kinds: kinds, limit: limit, cluster: cluster, caller: caller)
    }

    /// Writes a page of changes. `next` is never null, because the feed can always be resumed.
    func write(_ page: ChangePage, to writer: inout JSONWriter, caller: Caller) {
        writer.beginObject()
        writer.name("items")
        writer.beginArray()
        for change in page.changes { write(change, to: &writer, caller: caller, now: page.asOf) }
        writer.endArray()
        writer.member("next", page.next.description)
        writer.member("hasMore", page.hasMore)
        writer.member("restarted", page.isRestarted)
        writer.member("restored", page.isRestored)
        if let cluster { writer.member("cluster", cluster) }
        writer.member("isCurrent", page.isCurrent)
        writer.member("asOf", page.asOf)
        writer.endObject()
    }

    /// Writes one change: its key, version, time and operation, and the visible fields of the record.
    func write(_ change: RegistryChange, to writer: inout JSONWriter, caller: Caller, now: Timestamp) {
        let provenance = change.provenance
        writer.beginObject()
        writer.member("kind", change.content.kind.rawValue)
        writer.member("key", change.content.key)
        writer.member("version", change.content.version)
        writer.member("cursor", change.cursor.description)
        writer.member("time", provenance.time)
        writer.member("operation", provenance.operation.rawValue)
        writer.member("node", provenance.node)
        if change.showsActor {
            writer.member("actor", provenance.actor)
            writer.member("role", provenance.role.rawValue)
            writer.member("requestId", provenance.requestID.text)
        }
        writer.name("record")
        switch change.content {
        case .number(let entry): writer.number(entry, in: registry, caller: caller, now: now)
        case .block(let entry): writer.value(Model<API.Block>(entry, voters: records.voters).json)
        case .areaCode(let entry): writer.value(Model<API.AreaCodeDetails>(entry, voters: records.voters).json)
        case .ocn(let entry): writer.value(Model<API.Carrier>(entry, caller: caller, voters: records.voters).json)
        case .apiKey(let entry): writer.value(Model<API.APIKey>(entry).json)
        case .account(let entry): writer.value(Model<API.Account>(entry, now: now).json)
        case .session(let entry): writer.value(Model<API.AccountSession>(entry).json)
        }
        writer.endObject()
    }
}
