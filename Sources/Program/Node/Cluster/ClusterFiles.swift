import Foundation
import Numbering
import Paxos
import PeerTransport
import Registry
import Replication
import Storage

/// Creates a cluster's files: its certificate authority (CA), and a self-contained folder for each node.
///
///     DIR/ca.pem, ca.key          the CA; keep the key off the nodes
///     DIR/company.key             the key to private data once the cluster is shared; each node has a copy
///     DIR/node-1/node.yaml        the configuration
///     DIR/node-1/node.pem, .key   the node's certificate, next to a copy of the CA's (ca.pem)
///     DIR/node-1/data/            the formatted store
///
/// Move each node's whole folder to its machine. Stores are formatted here and nowhere else, so that an empty
/// data directory is never mistaken for a new node.
public enum ClusterFiles {
    /// How long node certificates are valid.
    public static let certificateValidity = Duration.seconds(2 * 365 * 86_400)
    private static let thisMachine = ["127.0.0.0/8", "::1"]

    /// What `create` made.
    public struct Created: Sendable {
        public let clusterID: String
        /// The first system administrator's API key. Only a salted hash is stored, so this is the only chance to see
        /// it.
        public let firstKey: String
        /// The first system administrator's email address and password. Only a hash of the password is stored. These
        /// credentials are unused if the stores were filled with existing records, which already include accounts.
        public let firstAccount: (mail: String, password: String)
        /// The nodes' configuration files.
        public let configurations: [String]
        /// The company that has the nodes and the first API key, if the cluster is shared.
        package let company: String?
    }

    /// Creates the files of a new cluster.
    /// - Parameters:
    ///   - directory: The destination, which must be empty or not exist.
    ///   - plan: The nodes.
    ///   - fill: Writes records into each new store. It also receives the identities of all stores, in the order of the
    ///     plan, and the record of the first API key, which it must write too. Pass `nil` to create empty stores and a first account.
    ///   - onFatal: Called if a store fails while it is being filled. It must end the process.
    /// - Returns: The new cluster's details, to show to the operator.
    /// - Throws: `ConfigurationError`, or the error that prevented creating a file.
    public static func create(
        in directory: String,
        _ plan: ClusterPlan,
        filling fill: ((Store, _ identities: [StoreIdentity], _ firstKey: (RegisterKey, Version)) throws -> Void)? =
            nil,
        onFatal: @escaping @Sendable (StoreError) -> Never = Store.stopProcess
    ) throws -> Created {
        try plan.check()
        let clusterID = UUID().uuidString.lowercased()
        let now = Date()
        let authority =
            try plan.keptAuthority.map { try ClusterCertificates(in: $0).authority(continuedAs: clusterID, now: now) }
            ?? ClusterAuthority.create(clusterID: clusterID, now: now)
        let keyring = try plan.keptAuthority.map { try CompanyKeyFile(in: $0).read() } ?? Keyring([.make()])
        let files = FileManager.default
        try files.createDirectory(atPath: directory, withIntermediateDirectories: true)
        guard try files.contentsOfDirectory(atPath: directory).isEmpty else {
            throw ConfigurationError("\(directory) is not empty: use a new directory for a new cluster")
        }
        try SecretFile.createPublic(authority.certificatePEM, at: directory + "/ca.pem")
        try SecretFile.create(authority.privateKeyPEM, at: directory + "/ca.key")
        try CompanyKeyFile(in: directory).add(keyring)
        let (token, firstKey) = BootstrapKey.make()
        guard let mail = MailAddress(plan.administrator) else { throw ConfigurationError("no administrator") }
        let (password, firstAccount) = BootstrapAccount.make(mail: mail, cost: plan.passwordCost)
        let keys = plan.nodes.map { _ in NodeKey() }
        let members = zip(plan.nodes, keys).map { node, key in
            NodeConfiguration.Member(
                node: node.number,
                store: StoreID(UInt64.random(in: 1...UInt64.max)).description,
                peer: node.peer,
                api: node.api(usesPlainHTTP: plan.usesPlainHTTP),
                company: plan.company,
                key: plan.company == nil ? nil : key.fingerprint
            )
        }
        let identities = try zip(plan.nodes, members).map { node, member in
            guard let number = NodeID(checking: UInt64(clamping: node.number)),
                let store = UInt64(member.store, radix: 16)
            else { throw ConfigurationError("node \(node.number) has no store") }
            return StoreIdentity(clusterID: clusterID, node: number, store: StoreID(store))
        }
        let keyRegister = firstKey.restoredRegister(
            at: WallClock.now,
            node: identities[0].node.rawValue,
            company: plan.company
        )
        var configurations: [(path: String, text: String)] = []
        for (node, key) in zip(plan.nodes, keys) {
            let folder = "\(directory)/node-\(node.number)"
            try node.createFolder(folder, key: key, issuedBy: authority, keyring: keyring)
            let configuration = NodeConfiguration(
                cluster: clusterID,
                node: node.number,
                epoch: 1,
                data: "data",
                logLevel: "notice",
                api: node.apiSettings(usesPlainHTTP: plan.usesPlainHTTP),
                peer: node.peerSettings,
                members: members,
                firstKey: firstKey.description,
                firstAccount: fill == nil ? firstAccount.description : nil,
                policy: NodeConfiguration.Policy(fictionalNumbers: plan.allowsFictionalNumbers),
                porting: plan.allowsChosenPINs ? NodeConfiguration.Porting(chosenPINs: true) : nil,
                logIn: plan.asksThisMachine ? .init(privateNetworks: Self.thisMachine) : nil,
                webhooks: plan.asksThisMachine ? .init(privateNetworks: Self.thisMachine) : nil,
                development: plan.keepsMessages ? NodeConfiguration.Development(outbox: true, experiment: true) : nil,
                registrar: node.registrar,
                enum: plan.servesENUM ? socket(in: folder) : nil
            )
            try configuration.check()
            try configuration.formatStore(in: folder)
            if let fill {
                let store = try Store.open(
                    at: folder + "/data",
                    expecting: (clusterID, configuration.nodeID),
                    indexRules: .registry(keyring),
                    onFatal: onFatal
                )
                defer { store.close() }
                try fill(store, identities, keyRegister)
            }
            configurations.append((folder + "/node.yaml", configuration.text))
        }
        // Write the configurations last, so that a node can't be started from a partly created folder.
        for (path, text) in configurations { try SecretFile.createPublic(text, at: path) }
        return Created(
            clusterID: clusterID,
            firstKey: token.text,
            firstAccount: (mail.text, password),
            configurations: configurations.map(\.path),
            company: plan.company
        )
    }

    /// Returns the settings for an ENUM socket in a node's data folder, or `nil` if the path would be too long.
    private static func socket(in folder: String) -> NodeConfiguration.ENUM? {
        let path = URL(fileURLWithPath: folder).path + "/data/enum.sock"
        return path.utf8.count <= NodeConfiguration.ENUM.longestSocketPath ? .init(socket: "data/enum.sock") : nil
    }
}
