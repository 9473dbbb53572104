import Foundation
import Logging
import NIOPosix
import Node
import Numbering
import PeerTransport
import RegistryAPI
import ServiceLifecycle
import Synchronization
import UnixSignals

/// Keeps the node's certificates fresh: reads them again when a file changes or SIGHUP comes, for new connections; those that
/// are open stay. And says in time that one ends.
final class NodeCertificates: Service {
    private struct Noted {
        /// What the files had in them when they were read last.
        var contents: [Data?] = []
        /// The days that were left when it was logged last.
        var days: [CertificateTerm.Use: Int] = [:]
    }

    private static let interval: Duration = .seconds(5)

    private let peers: PeerTransport
    private let peerFiles: PeerCredentialFiles
    /// `nil` for plain HTTP.
    private let api: APICertificate?
    private let signals: UnixSignalsSequence
    private let logger: Logger
    private let noted: Mutex<Noted>

    init(
        peers: PeerTransport,
        _ peerFiles: PeerCredentialFiles,
        api: APICertificate?,
        signals: UnixSignalsSequence,
        logger: Logger
    ) {
        self.peers = peers
        self.peerFiles = peerFiles
        self.api = api
        self.signals = signals
        self.logger = logger
        noted = Mutex(Noted())
        noted.withLock { $0.contents = contents }
    }

    func run() async throws {
        await cancelWhenGracefulShutdown { [self] in
            await withTaskGroup(of: Void.self) { group in
                group.addTask { [self] in
                    for await _ in signals { await onThread { $0.read(isAsked: true) } }
                }
                group.addTask { [self] in
                    while (try? await Task.sleep(for: Self.interval)) != nil {
                        await onThread { $0.read(isAsked: false) }
                        warn()
                    }
                }
            }
        }
        // A service that returns would end the node.
        try? await gracefulShutdown()
    }

    /// Files are read where they hold up nobody.
    private func onThread(_ work: @escaping @Sendable (NodeCertificates) -> Void) async {
        try? await NIOThreadPool.singleton.runIfActive { [self] in work(self) }
    }

    // MARK: - Reading

    private var contents: [Data?] {
        let files = [peerFiles.authority, peerFiles.certificate, peerFiles.privateKey]
        return (files + [api?.certificateFile, api?.keyFile].compactMap(\.self)).map {
            FileManager.default.contents(atPath: $0)
        }
    }

    private func read(isAsked: Bool) {
        let fresh = contents
        let isNew = noted.withLock { noted in
            defer { noted.contents = fresh }
            return noted.contents != fresh
        }
        guard isNew || isAsked else { return }
        do {
            try peers.reload()
            try api?.reload()
            let ends = terms.map { "\($0.use.rawValue) \($0.end)" }.joined(separator: ", ")
            logger.notice("certificates read", metadata: ["certificate.ends": "\(ends)"])
        } catch {
            // Half of them may be here: the next change of a file is another try.
            logger.warning(
                "the new certificates can't be used: keeping the current ones",
                metadata: ["reason": "\(error)"]
            )
        }
    }

    // MARK: - Ends

    /// When each of them ends. Of several authorities the last one counts: certificates end with their own.
    var terms: [CertificateTerm] {
        var terms = [CertificateTerm(.node, peerFiles.certificate, peers.certificate)]
        if let authority = peers.authorities.max(by: { $0.notAfter < $1.notAfter }) {
            terms.append(CertificateTerm(.authority, peerFiles.authority, authority))
        }
        if let api, api.certificateFile != peerFiles.certificate {
            terms.append(CertificateTerm(.api, api.certificateFile, api.summary))
        }
        return terms
    }

    /// A line a day for each that ends soon or has ended.
    func warn() {
        let now = WallClock.now
        for term in terms {
            let days = term.daysLeft(now: now)
            let isNews = noted.withLock { $0.days.updateValue(days, forKey: term.use) != days }
            guard isNews, let warning = term.warning(now: now) else { continue }
            logger.log(level: days < 0 ? .critical : .warning, "\(warning)")
        }
    }
}

extension CertificateTerm {
    init(_ use: Use, _ file: String, _ summary: CertificateSummary) {
        self.init(use: use, file: file, start: Timestamp(summary.notBefore), end: Timestamp(summary.notAfter))
    }
}
