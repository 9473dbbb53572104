import Foundation
import Paxos
import PeerTransport

/// Lists and renews the certificates in a folder created by `ClusterFiles.create`.
///
/// Renewal reuses the existing key, so keys never have to move. To renew the certificate of a node on another machine,
/// copy only that node's `node.pem` here. The file is not secret. Renew the certificate, then copy the file back.
public struct ClusterCertificates {
    public struct Entry: Hashable, Sendable {
        public let file: String
        /// `nil` for the CA.
        public let node: Int?
        public let end: Date
        /// Whether this is a CA that was replaced but is still trusted.
        public var isPrevious = false
        /// Whether the node's key is elsewhere, so that the node may be using another certificate.
        public var isCopy = false
    }

    /// The files that a dry run would have written, which its later steps read.
    private final class Unwritten {
        var files: [String: String] = [:]
    }

    private let directory: String
    private let unwritten: Unwritten?

    /// In a dry run, the methods return the same results, but change no file.
    public init(in directory: String, isDryRun: Bool = false) {
        self.directory = directory
        unwritten = isDryRun ? Unwritten() : nil
    }

    private var authorityFile: String { directory + "/ca.pem" }
    private var keyFile: String { directory + "/ca.key" }

    private var nodeFolders: [String] { NodeFolders(in: directory).present }

    private var nodeFiles: [String] { present(nodeFolders.map { $0 + "/node.pem" }) }

    /// Whether this directory contains any node folders.
    public var hasNodes: Bool { !nodeFiles.isEmpty }

    private func present(_ files: [String]) -> [String] {
        files.filter { FileManager.default.fileExists(atPath: $0) }
    }

    /// Returns all certificates in the directory, which may be a cluster's directory or a node's folder.
    ///
    /// - Throws: `ConfigurationError` if a certificate is unreadable or there are none.
    public func list() throws -> [Entry] {
        let files = present([authorityFile, directory + "/node.pem"]) + nodeFiles
        guard !files.isEmpty else {
            throw ConfigurationError(
                "\(directory) contains no certificates: use the directory that `e164 cluster create` wrote"
            )
        }
        return try files.flatMap { file in
            var first = try entry(file, try read(file))
            guard file == authorityFile else {
                first.isCopy = present([file.dropLast("pem".count) + "key"]).isEmpty
                return [first]
            }
            let previous = try CertificateSummary.inspectAll(pem: read(file)).dropFirst()
            return [first] + previous.map { Entry(file: file, node: nil, end: $0.notAfter, isPrevious: true) }
        }
    }

    // MARK: - Nodes

    /// Renews node certificates. If `files` is empty, renews those of all nodes in this directory.
    ///
    /// - Returns: The renewed certificates.
    /// - Throws: `ConfigurationError` or `PeerTransportError`. Unless the disk failed, nothing has been written.
    public func renewNodes(_ files: [String] = [], adding hosts: [String] = [], now: Date) throws -> [Entry] {
        let authority = try authority()
        guard authority.notAfter > now else {
            throw ConfigurationError(
                "the cluster's CA certificate has expired: pass --root-ca to renew the CA certificate too"
            )
        }
        let files = files.isEmpty ? nodeFiles : files
        guard !files.isEmpty else {
            throw ConfigurationError(
                """
                \(directory) contains no node directories: copy node.pem from each node and pass the copies as arguments
                """
            )
        }
        let renewed = try files.map { file in
            do {
                let text = try authority.renew(
                    read(file),
                    adding: hosts,
                    now: now,
                    validity: ClusterFiles.certificateValidity
                )
                return (file: file, text: text)
            } catch let error as PeerTransportError {
                throw ConfigurationError("\(file): \(error.cause)")
            }
        }
        for (file, text) in renewed { try replace(file, by: text) }
        return try renewed.map { try entry($0.file, $0.text) }
    }

    // MARK: - The authority

    /// Renews the CA for another ten years. Nodes and clients that still have the old CA certificate trust the same
    /// nodes.
    public func renewAuthority(now: Date) throws -> [Entry] {
        try write(try authority().renewed(now: now))
    }

    /// Adds a CA with a new key. The old CA remains trusted until `renewAuthority`. The old CA's key is not needed and
    /// is overwritten.
    public func replaceAuthority(now: Date) throws -> [Entry] {
        let successor = try ClusterAuthority.successor(of: read(authorityFile), now: now)
        // Write the new CA certificate file before the new key. The file still includes the old CA, so it also works
        // with the old key.
        let written = try write(successor)
        guard unwritten == nil else { return written }
        if FileManager.default.fileExists(atPath: keyFile) {
            try SecretFile.replace(keyFile, by: successor.privateKeyPEM)
        } else {
            try SecretFile.create(successor.privateKeyPEM, at: keyFile)
        }
        return written
    }

    func authority() throws -> ClusterAuthority {
        guard FileManager.default.isReadableFile(atPath: keyFile) else {
            throw ConfigurationError(
                """
                \(keyFile) can't be read, and this command needs the CA key. If the key is lost, create a new CA: \
                e164 cluster certificate renew \(directory.shellWord) --root-ca --new-key
                """
            )
        }
        return try ClusterAuthority(certificatePEM: read(authorityFile), privateKeyPEM: read(keyFile))
    }

    func keptAuthority() throws -> ClusterAuthority {
        guard FileManager.default.isReadableFile(atPath: keyFile) else {
            throw ConfigurationError("\(keyFile) can't be read, and the CA can't be kept without its key")
        }
        return try authority()
    }

    /// Returns this directory's CA for a restored cluster.
    func authority(continuedAs clusterID: String, now: Date) throws -> ClusterAuthority {
        let authority = try keptAuthority()
        guard authority.notAfter > now else { throw ConfigurationError("the CA in \(directory) has expired") }
        return try authority.continued(as: clusterID, now: now)
    }

    private func write(_ authority: ClusterAuthority) throws -> [Entry] {
        let text = try authority.certificatePEM
        let files = [authorityFile] + present(nodeFolders.map { $0 + "/ca.pem" })
        for file in files { try replace(file, by: text) }
        return files.map { Entry(file: $0, node: nil, end: authority.notAfter) }
    }

    // MARK: - Files

    private func replace(_ file: String, by text: String) throws {
        guard let unwritten else { return try SecretFile.replace(file, by: text) }
        unwritten.files[file] = text
    }

    private func read(_ file: String) throws -> String {
        if let text = unwritten?.files[file] { return text }
        guard let bytes = try? PEMFile.read(file) else {
            throw ConfigurationError("\(file) can't be read: check that it exists and is readable")
        }
        return String(decoding: bytes, as: UTF8.self)
    }

    private func entry(_ file: String, _ text: String) throws -> Entry {
        guard let summary = try? CertificateSummary.inspect(pem: text) else {
            throw ConfigurationError("\(file) is not a PEM certificate")
        }
        return Entry(file: file, node: summary.identity.map { Int($0.node.rawValue) }, end: summary.notAfter)
    }
}
