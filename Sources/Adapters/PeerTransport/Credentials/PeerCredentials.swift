import Crypto
import FoundationEssentials
import NIOCore
import NIOSSL
import SwiftASN1
import X509

/// A node's certificate, key and trusted CAs, ready for new connections.
struct PeerCredentials: Sendable {
    /// How long a peer has to respond to the TLS shutdown before the connection is closed anyway.
    static let farewell = TimeAmount.milliseconds(250)

    private let serverContext: NIOSSLContext
    private let clientContext: NIOSSLContext
    let summary: CertificateSummary
    let authorities: [Certificate]
    /// `nil` while the CA vouches for peers.
    var memberKeys: MemberKeys?
    /// The trusted CA that issued the node's certificate.
    private let issuer: Certificate?

    /// Reads the certificate and key files and checks that they belong to this node. Blocks on disk I/O.
    init(_ files: PeerCredentialFiles, identity: PeerIdentity) throws {
        do {
            let roots = try NIOSSLCertificate.fromPEMBytes(PEMFile.read(files.authority))
            let chain = try NIOSSLCertificate.fromPEMBytes(PEMFile.read(files.certificate))
            let key = try NIOSSLPrivateKey(bytes: PEMFile.read(files.privateKey), format: .pem)
            guard let leaf = chain.first, !roots.isEmpty else {
                throw PeerTransportError(.unusableCredentials, "no certificate in \(files.certificate)")
            }
            let own = try Certificate(derEncoded: try leaf.toDERBytes())
            summary = CertificateSummary(own)
            authorities = try roots.map { try Certificate(derEncoded: try $0.toDERBytes()) }
            issuer = authorities.first { $0.publicKey.isValidSignature(own.signature, for: own) }
            let sources = chain.map(NIOSSLCertificateSource.certificate)
            var server = TLSConfiguration.makeServerConfiguration(
                certificateChain: sources,
                privateKey: .privateKey(key)
            )
            var client = TLSConfiguration.makeClientConfiguration()
            client.certificateChain = sources
            client.privateKey = .privateKey(key)
            PeerCredentials.demandCertificates(&server, from: roots)
            PeerCredentials.demandCertificates(&client, from: roots)
            serverContext = try NIOSSLContext(configuration: server)
            clientContext = try NIOSSLContext(configuration: client)
        } catch let error as PeerTransportError {
            throw error
        } catch {
            throw PeerTransportError(.unusableCredentials, "\(files.certificate): \(error)")
        }
        guard summary.identity == identity else {
            let found = summary.identity?.uri ?? "no node"
            throw PeerTransportError(.wrongIdentity, "\(files.certificate) belongs to \(found), not to \(identity)")
        }
    }

    func serverHandler() -> NIOSSLServerHandler {
        guard let memberKeys else { return NIOSSLServerHandler(context: serverContext) }
        return NIOSSLServerHandler(context: serverContext, customVerificationCallback: memberKeys.verify)
    }

    func clientHandler() throws -> NIOSSLClientHandler {
        guard let memberKeys else { return try NIOSSLClientHandler(context: clientContext, serverHostname: nil) }
        return try NIOSSLClientHandler(
            context: clientContext,
            serverHostname: nil,
            customVerificationCallback: memberKeys.verify
        )
    }

    var issuerKey: [UInt8]? {
        issuer.flatMap { P256.Signing.PublicKey($0.publicKey) }.map { Array($0.rawRepresentation) }
    }

    /// Whether the CA that issued the node's certificate signed a statement. A previous CA that is still trusted
    /// doesn't count, because it may have been replaced for a stolen key.
    func isSignedByIssuer(_ statement: [UInt8], signature: [UInt8]) -> Bool {
        guard let key = issuer.flatMap({ P256.Signing.PublicKey($0.publicKey) }),
            let signature = try? P256.Signing.ECDSASignature(derRepresentation: signature)
        else { return false }
        return key.isValidSignature(signature, for: statement)
    }

    /// Both sides require a certificate from the cluster's CA. A peer's identity is checked during the connection
    /// handshake instead of by hostname, because hostnames can change and prove nothing.
    private static func demandCertificates(_ configuration: inout TLSConfiguration, from roots: [NIOSSLCertificate]) {
        configuration.minimumTLSVersion = .tlsv13
        configuration.certificateVerification = .noHostnameVerification
        configuration.trustRoots = .certificates(roots)
        configuration.applicationProtocols = ["http/1.1"]
        configuration.shutdownTimeout = farewell
    }
}
