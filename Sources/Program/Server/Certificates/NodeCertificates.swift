import Foundation
import Logging
import NIOPosix
import Node
import Numbering
import PeerTransport
import RegistryHTTP
import ServiceLifecycle
import Synchronization
import UnixSignals

/// Reloads the node's certificates when a file changes or on SIGHUP, and warns before one expires. Open connections are
/// not affected.
final class NodeCertificates: Service {
    private struct Noted {
        /// The contents of the files when they were last read.
        var contents: [Data?] = []
        /// For each certificate, how many days it had left when the last expiration warning was logged.
        var days: [CertificateTerm: Int] = [:]
    }

    private static let interval: Duration = .seconds(5)

    let peers: PeerTransport
    private let peerFiles: PeerCredentialFiles
    /// The API's certificate, or `nil` for plain HTTP.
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
        await runUntilShutdown { [self] in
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
    }

    /// Runs file reads on the thread pool so that no request is blocked.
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
            // The files may be only partly updated. The next file change triggers another attempt.
            logger.warning(
                "the new certificates can't be used: keeping the current ones",
                metadata: ["reason": "\(error)"]
            )
        }
    }

    // MARK: - Expiration

    /// When each certificate expires, including every trusted CA.
    var terms: [CertificateTerm] {
        var terms = [CertificateTerm(.node, peerFiles.certificate, peers.certificate)]
        terms += CertificateTerm.authorities(peerFiles.authority, peers.authorities)
        if let api, api.certificateFile != peerFiles.certificate {
            terms.append(CertificateTerm(.api, api.certificateFile, api.summary))
        }
        return terms
    }

    /// Logs one line per day for each certificate that has expired or expires soon.
    func warn() {
        let now = WallClock.now
        for term in terms {
            let days = term.daysLeft(now: now)
            let isNews = noted.withLock { $0.days.updateValue(days, forKey: term) != days }
            guard isNews, let warning = term.warning(now: now) else { continue }
            logger.log(level: days < 0 && !term.isPrevious ? .critical : .warning, "\(warning)")
        }
    }
}

extension CertificateTerm {
    init(_ use: Use, _ file: String, _ summary: CertificateSummary) {
        self.init(use: use, file: file, start: Timestamp(summary.notBefore), end: Timestamp(summary.notAfter))
    }

    /// The terms of the CAs in a file, starting with the present one. That is the one that expires last, because a
    /// certificate never outlasts the CA that issued it.
    static func authorities(_ file: String, _ summaries: [CertificateSummary]) -> [CertificateTerm] {
        var terms = summaries.sorted { $0.notAfter > $1.notAfter }.map { CertificateTerm(.authority, file, $0) }
        for index in terms.indices.dropFirst() { terms[index].isPrevious = true }
        return terms
    }
}
