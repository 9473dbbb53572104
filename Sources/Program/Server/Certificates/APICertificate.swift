import NIOCore
import NIOSSL
import Node
import PeerTransport
import Synchronization

/// The node's TLS certificate for clients. New connections use the most recently loaded one.
final class APICertificate: Sendable {
    private struct Loaded {
        var identity: NIOSSLContextConfigurationOverride
        var configuration: TLSConfiguration
        var summary: CertificateSummary
    }

    let certificateFile: String
    let keyFile: String
    private let loaded: Mutex<Loaded>

    /// Loads the certificate and its key.
    ///
    /// - Throws: `ConfigurationError` if either file is unusable.
    init(certificateFile: String, keyFile: String) throws {
        self.certificateFile = certificateFile
        self.keyFile = keyFile
        loaded = Mutex(try Self.load(certificateFile, keyFile))
    }

    var summary: CertificateSummary { loaded.withLock { $0.summary } }

    /// Reloads the files. If they are invalid, throws and keeps the current certificate.
    func reload() throws {
        let fresh = try Self.load(certificateFile, keyFile)
        loaded.withLock { $0 = fresh }
    }

    /// Returns a TLS configuration that looks up the current certificate at each handshake.
    func tls() -> TLSConfiguration {
        var configuration = loaded.withLock { $0.configuration }
        configuration.sslContextCallback = { [self] _, promise in promise.succeed(loaded.withLock { $0.identity }) }
        return configuration
    }

    private static func load(_ certificateFile: String, _ keyFile: String) throws(ConfigurationError) -> Loaded {
        do {
            let text = try PEMFile.read(certificateFile)
            let chain = try NIOSSLCertificate.fromPEMBytes(text).map(NIOSSLCertificateSource.certificate)
            let key = NIOSSLPrivateKeySource.privateKey(
                try NIOSSLPrivateKey(bytes: PEMFile.read(keyFile), format: .pem)
            )
            let configuration = TLSConfiguration.makeServerConfiguration(certificateChain: chain, privateKey: key)
            // Checks that the key matches the certificate.
            _ = try NIOSSLContext(configuration: configuration)
            var identity = NIOSSLContextConfigurationOverride()
            identity.certificateChain = chain
            identity.privateKey = key
            return Loaded(
                identity: identity,
                configuration: configuration,
                summary: try CertificateSummary.inspect(pem: String(decoding: text, as: UTF8.self))
            )
        } catch {
            throw ConfigurationError(
                """
                'api.certificate' (\(certificateFile)) and 'api.privateKey' (\(keyFile)) can't be used: both must be \
                readable PEM files, and the key must match the certificate
                """
            )
        }
    }
}
