import Foundation
import Numbering
import PeerTransport
import Registry
import Replication

/// The directory of a company that joins a shared cluster. It ends up like the one that `ClusterFiles.create` writes, with a
/// CA of the company's own.
///
///     DIR/request.txt                 the join request, until the node is admitted
///     DIR/request.key, .secret        the node's key and the administrator's credentials, as long as the request
///     DIR/ca.pem, ca.key              the company's CA, which later nodes of the company reuse
///     DIR/company.key                 the key to the company's private data, which each of its nodes gets
///     DIR/node-4/                     the node's folder
///     DIR/before-restore-1a2b3c4d/    the nodes' folders and the ca.pem of a cluster that a restore has replaced
package struct JoiningDirectory {
    /// A new administrator's credentials. They are kept until the end, because running the command again may overwrite the
    /// file that its output went to.
    package struct Credentials {
        package let password: String
        package let apiKey: String
    }

    private let directory: String
    private let node: ClusterPlan.Node
    private let usesPlainHTTP: Bool

    package var requestFile: String { directory + "/request.txt" }
    private var keyFile: String { directory + "/request.key" }
    private var secretFile: String { directory + "/request.secret" }

    package init(_ directory: String, node: ClusterPlan.Node, usesPlainHTTP: Bool) throws {
        try ClusterPlan(nodes: [node], usesPlainHTTP: usesPlainHTTP).check()
        self.directory = directory
        self.node = node
        self.usesPlainHTTP = usesPlainHTTP
    }

    /// Writes a request, or returns the one that an interrupted run with the same arguments wrote.
    package func request(for company: MemberCompany, administrator: MailAddress?) throws -> (
        fingerprint: String, nodeKey: String, credentials: Credentials?
    ) {
        let api = node.api(usesPlainHTTP: usesPlainHTTP)
        if let earlier = try earlierRequest() {
            guard earlier.company == company, earlier.peer == node.peer, earlier.api == api,
                earlier.administrator?.account.mail == administrator
            else {
                throw ConfigurationError(
                    "\(requestFile) has a request with other arguments. Repeat those, or delete the file to start over"
                )
            }
            let words = (try? String(contentsOfFile: secretFile, encoding: .utf8))?.split(separator: " ").map(
                String.init
            )
            let credentials = words.flatMap { $0.count == 2 ? Credentials(password: $0[0], apiKey: $0[1]) : nil }
            return (earlier.fingerprint, earlier.nodeKey, credentials)
        }
        let (key, store) = (NodeKey(), StoreID(UInt64.random(in: 1...UInt64.max)))
        var request = JoinRequest(company: company, store: store, peer: node.peer, api: api, nodeKey: key.fingerprint)
        var credentials: Credentials?
        if let administrator {
            let ((password, account), (token, apiKey)) = (
                BootstrapAccount.make(mail: administrator), BootstrapKey.make()
            )
            request.administrator = JoinRequest.Administrator(account: account, apiKey: apiKey)
            credentials = Credentials(password: password, apiKey: token.text)
        }
        try FileManager.default.createDirectory(atPath: directory, withIntermediateDirectories: true)
        removeRequest()
        if let credentials { try SecretFile.create(credentials.password + " " + credentials.apiKey, at: secretFile) }
        try SecretFile.create(key.pem, at: keyFile)
        try SecretFile.createPublic(request.text, at: requestFile)
        return (request.fingerprint, request.nodeKey, credentials)
    }

    /// Whether the directory has a CA with its key.
    package var canSign: Bool {
        ["/ca.pem", "/ca.key"].allSatisfy { FileManager.default.isReadableFile(atPath: directory + $0) }
    }

    /// Signs the request, in place of any earlier signature. Its fingerprint stays the same.
    package func sign(for cluster: String, replacing replaced: Int?) throws {
        // Another company's node named the cluster, and must not add a line to what is signed.
        guard PeerIdentity.isValidClusterID(cluster) else {
            throw ConfigurationError("the member's node named no valid cluster")
        }
        guard var request = try earlierRequest(), let authority = try ownAuthority() else { return }
        try request.sign(.init(cluster: cluster, replacing: replaced, at: WallClock.now), with: authority.sign)
        try SecretFile.replace(requestFile, by: request.text)
    }

    /// Carries the company's CA over to a restored cluster, so that its clients keep their `ca.pem`. That cluster numbers its
    /// nodes from 1 again, so the old nodes' folders move. Returns where to, or `nil` unless the directory has been of one of `sources`.
    package func carryOver(from sources: [String], to cluster: String) throws -> String? {
        guard let old = try ownAuthority(), old.clusterID != cluster,
            try ([old.clusterID] + formerClusters(of: old)).contains(where: sources.contains)
        else { return nil }
        let continued = try ClusterCertificates(in: directory).authority(continuedAs: cluster, now: Date())
        let aside = "\(directory)/before-restore-\(cluster.prefix(8))"
        try FileManager.default.createDirectory(atPath: aside, withIntermediateDirectories: true)
        try old.certificatePEM.write(toFile: aside + "/ca.pem", atomically: true, encoding: .utf8)
        try NodeFolders(in: directory).move(to: aside)
        // This comes last, so that an interrupted run is repeated.
        try SecretFile.replace(directory + "/ca.pem", by: continued.certificatePEM)
        return aside
    }

    /// Creates the admitted node's folder, and returns the path of its configuration file. `keys` names the company's
    /// keys in the charter.
    package func finish(cluster: String, epoch: Int, members: [NodeConfiguration.Member], keys: [String]) throws
        -> String
    {
        let key = try NodeKey(pem: String(decoding: PEMFile.read(keyFile), as: UTF8.self))
        let store = try earlierRequest()?.store.description
        guard let own = members.first(where: { $0.key == key.fingerprint }), own.store == store else {
            throw ConfigurationError("the cluster has admitted another request than \(requestFile)")
        }
        var node = node
        node.number = own.node
        let configuration = NodeConfiguration(
            cluster: cluster,
            node: own.node,
            epoch: epoch,
            data: "data",
            logLevel: "notice",
            api: node.apiSettings(usesPlainHTTP: usesPlainHTTP),
            peer: node.peerSettings,
            members: members,
            policy: NodeConfiguration.Policy(fictionalNumbers: false)
        )
        try configuration.check()
        let folder = NodeFolders(in: directory).folder(of: own.node)
        let authority = try authority(of: cluster)
        let file = CompanyKeyFile(in: directory)
        // Only a new company gets a key. One that returns may have data under a key that is elsewhere.
        if !file.exists, keys.isEmpty, try earlierRequest()?.administrator != nil { try file.add(Keyring([.make()])) }
        let keyring = try file.read(needing: keys)
        // The configuration is written last, so a folder without one is left from an interrupted run and has never voted.
        if !FileManager.default.fileExists(atPath: folder + "/node.yaml") {
            try? FileManager.default.removeItem(atPath: folder)
            try node.createFolder(folder, key: key, issuedBy: authority, keyring: keyring)
            try configuration.formatStore(in: folder)
            try SecretFile.createPublic(configuration.text, at: folder + "/node.yaml")
        }
        guard try NodeConfiguration.load(folder + "/node.yaml").cluster == cluster else {
            throw ConfigurationError("\(folder) belongs to another cluster. Move it aside, and run the command again")
        }
        removeRequest()
        return folder + "/node.yaml"
    }

    private func removeRequest() {
        for file in [requestFile, keyFile, secretFile] { try? FileManager.default.removeItem(atPath: file) }
    }

    private func earlierRequest() throws -> JoinRequest? {
        guard let bytes = FileManager.default.contents(atPath: requestFile) else { return nil }
        do { return try JoinRequest(text: String(decoding: bytes, as: UTF8.self)) } catch {
            throw ConfigurationError("\(requestFile) is damaged. Delete it to start over")
        }
    }

    /// The clusters that a CA was carried over from. The same backup may be restored more than once.
    private func formerClusters(of authority: ClusterAuthority) throws -> [String] {
        try FileManager.default.contentsOfDirectory(atPath: directory).filter { $0.hasPrefix("before-restore-") }
            .compactMap {
                try? ClusterAuthority(
                    certificatePEM: String(contentsOfFile: "\(directory)/\($0)/ca.pem", encoding: .utf8),
                    privateKeyPEM: authority.privateKeyPEM
                ).clusterID
            }
    }

    private func ownAuthority() throws -> ClusterAuthority? {
        canSign ? try ClusterCertificates(in: directory).authority() : nil
    }

    private func authority(of cluster: String) throws -> ClusterAuthority {
        guard FileManager.default.fileExists(atPath: directory + "/ca.pem") else {
            let authority = try ClusterAuthority.create(clusterID: cluster, now: Date())
            try SecretFile.create(authority.privateKeyPEM, at: directory + "/ca.key")
            try SecretFile.createPublic(authority.certificatePEM, at: directory + "/ca.pem")
            return authority
        }
        let authority = try ClusterCertificates(in: directory).authority()
        guard authority.clusterID == cluster else {
            throw ConfigurationError(
                "\(directory)/ca.pem belongs to another cluster. Move the files request.* to a new directory, and join with that"
            )
        }
        return authority
    }
}
