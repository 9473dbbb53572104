import FoundationEssentials
public import Paxos
public import Replication

extension Store {
    /// Creates an empty store for a node that has never had one.
    ///
    /// The directory at `path` must be empty or must not exist yet. Parent directories are created as needed. A node that
    /// joins a shared cluster stores its first `membership` too.
    public static func format(at path: String, _ identity: StoreIdentity, membership: Membership? = nil)
        throws(StoreError)
    {
        let layout = StoreLayout(path: path)
        try Directory.create(path)
        if let found = try Directory.firstEntry(path) { throw .notEmpty(path, found: found) }
        try layout.checkRoom()
        do {
            let database = try OpenDatabase(path: layout.database, options: StoreOptions(), creating: true)
            try database.write(identity, membership)
        } catch {
            throw OpenedStore.refusal(error, layout)
        }
        try Directory.sync(path)
        // Write the identity file last, because its presence marks the store as complete.
        try DurableFile.write(identity.text, to: layout.identityFile)
    }

    /// Opens this node's store.
    ///
    /// - Parameters:
    ///   - path: The store's directory, which must already be formatted.
    ///   - expecting: The cluster and node that the store must belong to.
    ///   - options: The store's resource limits.
    ///   - indexRules: The rules that derive index rows from versions.
    ///   - onFatal: Called when the store cannot continue. The closure must stop the process.
    /// - Returns: The store, which has not been started yet.
    /// - Throws: A `StoreError` that explains why the store cannot be opened and what to do.
    public static func open(
        at path: String,
        expecting: (clusterID: String, node: NodeID),
        options: StoreOptions = StoreOptions(),
        indexRules: IndexRules,
        onFatal: @escaping @Sendable (StoreError) -> Never = Store.stopProcess
    ) throws(StoreError) -> Store {
        let opened = try OpenedStore(StoreLayout(path: path), expecting: expecting, options: options, indexRules)
        return Store(opened, options: options, indexRules: indexRules, onFatal: onFatal)
    }

    /// Why the store in this directory is permanently disabled, or `nil` if the store is not disabled. This method does
    /// not open the store.
    public static func failure(at path: String) throws(StoreError) -> String? {
        guard let text = try DurableFile.read(StoreLayout(path: path).failureMarker) else { return nil }
        return text.split(separator: "\n").first.map(String.init) ?? "unknown"
    }

    /// The identity of the store in this directory, or `nil` if there is none. This method does not open the store.
    public static func identity(at path: String) throws(StoreError) -> StoreIdentity? {
        let layout = StoreLayout(path: path)
        guard Directory.exists(layout.identityFile) else { return nil }
        return try OpenedStore.readIdentity(layout)
    }

    /// When the store in this directory was formatted, or `nil` if there is none. This method does not open the store.
    package static func creationTime(at path: String) -> Date? {
        (try? FileManager.default.attributesOfItem(atPath: StoreLayout(path: path).identityFile))?[.modificationDate]
            as? Date
    }
}
