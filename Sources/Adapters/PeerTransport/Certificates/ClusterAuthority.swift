import Crypto
public import FoundationEssentials
public import Paxos
import SwiftASN1
import X509

/// The cluster's own certificate authority (CA). Anyone with a node's certificate and private key can act as that node.
///
/// The CA's private key is needed only to sign node certificates, so it can be kept off the nodes.
public struct ClusterAuthority: Sendable {
    /// Certificates are backdated by this much, to allow for nodes whose clocks are behind.
    static let clockTolerance: TimeInterval = 5 * 60
    static let validity: TimeInterval = 10 * 365 * 24 * 3600

    private static let scheme = "e164://"

    public let clusterID: String
    let certificate: Certificate
    /// The certificates of the cluster's previous CAs, which had different keys and which the nodes should still trust.
    let earlier: [Certificate]
    private let privateKey: P256.Signing.PrivateKey

    private init(
        clusterID: String,
        certificate: Certificate,
        earlier: [Certificate] = [],
        privateKey: P256.Signing.PrivateKey
    ) {
        self.clusterID = clusterID
        self.certificate = certificate
        self.earlier = earlier
        self.privateKey = privateKey
    }

    /// Creates a CA that is valid for ten years. The CA can issue node certificates but not intermediate CAs.
    ///
    /// The cluster ID must satisfy `PeerIdentity.isValidClusterID`.
    public static func create(clusterID: String, now: Date) throws -> ClusterAuthority {
        precondition(PeerIdentity.isValidClusterID(clusterID), "a cluster ID is 1 to 64 letters, digits and hyphens")
        return try make(clusterID: clusterID, privateKey: P256.Signing.PrivateKey(), earlier: [], now: now)
    }

    /// Renews the CA for ten years with the same key. Existing node certificates stay valid, and any client that has
    /// the old CA certificate also trusts newly issued node certificates. Previous CAs are removed from the trust
    /// bundle.
    public func renewed(now: Date) throws -> ClusterAuthority {
        try ClusterAuthority.make(
            clusterID: clusterID,
            name: certificate.subject,
            privateKey: privateKey,
            earlier: [],
            now: now
        )
    }

    /// Returns this CA for a restored cluster. It keeps its name, key and expiration, so clients that have the old
    /// certificate trust the new nodes. Nodes of the old cluster are still refused, for their cluster ID.
    public func continued(as clusterID: String, now: Date) throws -> ClusterAuthority {
        try ClusterAuthority.make(
            clusterID: clusterID,
            name: certificate.subject,
            privateKey: privateKey,
            earlier: [],
            now: now,
            end: notAfter
        )
    }

    /// Creates a CA with a new key, for when the old key is lost or exposed. The new trust bundle includes the old CA,
    /// so nodes can get new certificates one at a time.
    ///
    /// `certificatePEM` is the old CA's certificate.
    public static func successor(of certificatePEM: String, now: Date) throws -> ClusterAuthority {
        let earlier = try certificates(in: certificatePEM)
        guard let clusterID = earlier.first.flatMap({ ClusterAuthority.clusterID(of: $0) }) else {
            throw PeerTransportError(.unusableCredentials, "the certificate is not a cluster CA")
        }
        return try make(clusterID: clusterID, privateKey: P256.Signing.PrivateKey(), earlier: earlier, now: now)
    }

    private static func make(
        clusterID: String,
        name keptName: DistinguishedName? = nil,
        privateKey: P256.Signing.PrivateKey,
        earlier: [Certificate],
        now: Date,
        end: Date? = nil
    ) throws -> ClusterAuthority {
        let publicKey = Certificate.PublicKey(privateKey.publicKey)
        let ownName = try DistinguishedName {
            OrganizationName("e164.space")
            OrganizationalUnitName(clusterID)
            CommonName("cluster authority")
        }
        let name = keptName ?? ownName
        let certificate = try Certificate(
            version: .v3,
            serialNumber: Certificate.SerialNumber(),
            publicKey: publicKey,
            notValidBefore: now.addingTimeInterval(-clockTolerance),
            notValidAfter: end ?? now.addingTimeInterval(validity),
            issuer: name,
            subject: name,
            signatureAlgorithm: .ecdsaWithSHA256,
            extensions: Certificate.Extensions {
                Critical(BasicConstraints.isCertificateAuthority(maxPathLength: 0))
                Critical(KeyUsage(keyCertSign: true, cRLSign: true))
                SubjectKeyIdentifier(hash: publicKey)
                if name != ownName { SubjectAlternativeNames([.uniformResourceIdentifier(scheme + clusterID)]) }
            },
            issuerPrivateKey: Certificate.PrivateKey(privateKey)
        )
        return ClusterAuthority(
            clusterID: clusterID,
            certificate: certificate,
            earlier: earlier,
            privateKey: privateKey
        )
    }

    /// Loads a CA from its files.
    public init(certificatePEM: String, privateKeyPEM: String) throws {
        let certificates = try ClusterAuthority.certificates(in: certificatePEM)
        let privateKey = try P256.Signing.PrivateKey(pemRepresentation: privateKeyPEM)
        let publicKey = Certificate.PublicKey(privateKey.publicKey)
        guard let certificate = certificates.first(where: { $0.publicKey == publicKey }) else {
            throw PeerTransportError(.unusableCredentials, "the CA's key does not match its certificate")
        }
        guard let clusterID = ClusterAuthority.clusterID(of: certificate) else {
            throw PeerTransportError(.unusableCredentials, "the certificate is not a cluster CA")
        }
        self.init(
            clusterID: clusterID,
            certificate: certificate,
            earlier: certificates.filter { $0.publicKey != publicKey },
            privateKey: privateKey
        )
    }

    private static func certificates(in pem: String) throws -> [Certificate] {
        try PEMDocument.parseMultiple(pemString: pem).map { try Certificate(pemDocument: $0) }
    }

    /// The trust bundle for nodes and clients: this CA's certificate and those of earlier CAs that are still valid.
    public var certificatePEM: String {
        get throws { try ([certificate] + earlier).map { try $0.serializeAsPEM().pemString + "\n" }.joined() }
    }

    public var notAfter: Date { certificate.notValidAfter }

    public var privateKeyPEM: String { privateKey.pemRepresentation + "\n" }

    package var publicKey: [UInt8] { Array(privateKey.publicKey.rawRepresentation) }

    /// Signs a statement that is not a certificate, and returns the signature as DER.
    public func sign(_ statement: [UInt8]) throws -> [UInt8] {
        Array(try privateKey.signature(for: statement).derRepresentation)
    }

    /// Creates a certificate for a node, by default with a new key.
    ///
    /// `hosts` lists the DNS names and IP addresses to include in the certificate, for tools that verify hostnames.
    /// Peers check only the node identity in the certificate, not its hostnames. The certificate expires no later than
    /// the CA.
    public func issueNodeCertificate(
        node: NodeID,
        hosts: [String],
        key: NodeKey = NodeKey(),
        now: Date,
        validity: Duration
    ) throws -> NodeCertificate {
        let identity = PeerIdentity(clusterID: clusterID, node: node)
        let leaf = try certify(
            key.publicKey,
            of: node,
            names: hosts.map(GeneralName.init(host:)) + [.uniformResourceIdentifier(identity.uri)],
            now: now,
            validity: validity
        )
        return NodeCertificate(
            identity: identity,
            certificatePEM: try leaf.serializeAsPEM().pemString + "\n",
            privateKeyPEM: key.pem
        )
    }

    /// Renews a node's certificate with the same key, its names and any new hosts, so the key never has to leave the node. Renewal works
    /// even if the old certificate has expired.
    ///
    /// - Throws: `PeerTransportError` if the certificate does not belong to a node of this cluster.
    public func renew(_ certificatePEM: String, adding hosts: [String] = [], now: Date, validity: Duration) throws
        -> String
    {
        guard let old = try ClusterAuthority.certificates(in: certificatePEM).first, let identity = PeerIdentity(old),
            let names = try old.extensions.subjectAlternativeNames
        else { throw PeerTransportError(.wrongIdentity, "this is not a node's certificate") }
        guard identity.clusterID == clusterID else {
            throw PeerTransportError(
                .wrongIdentity,
                "this certificate belongs to another cluster, \(identity.clusterID)"
            )
        }
        let added = hosts.map(GeneralName.init(host:)).filter { !names.contains($0) }
        return try certify(old.publicKey, of: identity.node, names: added + Array(names), now: now, validity: validity)
            .serializeAsPEM().pemString + "\n"
    }

    private func certify(
        _ publicKey: Certificate.PublicKey,
        of node: NodeID,
        names: [GeneralName],
        now: Date,
        validity: Duration
    ) throws -> Certificate {
        let end = now.addingTimeInterval(TimeInterval(validity.components.seconds))
        return try Certificate(
            version: .v3,
            serialNumber: Certificate.SerialNumber(),
            publicKey: publicKey,
            notValidBefore: now.addingTimeInterval(-ClusterAuthority.clockTolerance),
            notValidAfter: min(end, certificate.notValidAfter),
            issuer: certificate.subject,
            subject: DistinguishedName {
                OrganizationName("e164.space")
                OrganizationalUnitName(clusterID)
                CommonName("node \(node.rawValue)")
            },
            signatureAlgorithm: .ecdsaWithSHA256,
            extensions: Certificate.Extensions {
                Critical(BasicConstraints.notCertificateAuthority)
                // Include `cRLSign`, because nodes also sign certificate revocation lists.
                Critical(KeyUsage(digitalSignature: true, cRLSign: true))
                try ExtendedKeyUsage([.serverAuth, .clientAuth])
                SubjectAlternativeNames(names)
                SubjectKeyIdentifier(hash: publicKey)
                AuthorityKeyIdentifier(
                    keyIdentifier: try certificate.extensions.subjectKeyIdentifier?.keyIdentifier
                )
            },
            issuerPrivateKey: Certificate.PrivateKey(privateKey)
        )
    }

    /// Returns the cluster ID, which a CA certificate stores as the organizational unit of its subject. A CA that
    /// was kept in a restore has the old cluster's subject, and names its present cluster in a URI.
    private static func clusterID(of certificate: Certificate) -> String? {
        guard case .isCertificateAuthority? = try? certificate.extensions.basicConstraints else { return nil }
        for case .uniformResourceIdentifier(let uri) in (try? certificate.extensions.subjectAlternativeNames) ?? .init()
        where uri.hasPrefix(scheme) {
            let text = String(uri.dropFirst(scheme.count))
            return PeerIdentity.isValidClusterID(text) ? text : nil
        }
        for name in certificate.subject {
            for attribute in name where attribute.type == .RDNAttributeType.organizationalUnitName {
                guard let text = String(attribute.value), PeerIdentity.isValidClusterID(text) else { return nil }
                return text
            }
        }
        return nil
    }
}
