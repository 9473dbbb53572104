import NIOCore
import NIOPosix
import NIOSSL

#if canImport(FoundationEssentials)
import FoundationEssentials
#else
import Foundation
#endif

/// Inspects a node certificate that failed verification, because the TLS library doesn't report whether it is untrusted
/// or expired. No request is sent.
enum ShownCertificate {
    /// Returns the day that the node's certificate expired, such as `2028-12-20`. Returns `nil` if it has not expired
    /// or the node doesn't respond.
    static func end(at address: String, within time: Duration) async -> String? {
        guard let url = URL(string: address), let host = url.host(), let port = url.port,
            let context = try? NIOSSLContext(configuration: .makeClientConfiguration())
        else { return nil }
        let eventLoop = MultiThreadedEventLoopGroup.singleton.next()
        let shown = eventLoop.makePromise(of: Int?.self)
        let limit = eventLoop.scheduleTask(in: TimeAmount(time)) { shown.succeed(nil) }
        ClientBootstrap(group: eventLoop)
            .connectTimeout(TimeAmount(time))
            .channelInitializer { channel in
                channel.closeFuture.whenComplete { _ in shown.succeed(nil) }
                return channel.eventLoop.makeCompletedFuture {
                    let handler = try NIOSSLClientHandler(
                        context: context,
                        serverHostname: nil,
                        customVerificationCallback: { certificates, verdict in
                            shown.succeed(certificates.first.map { Int($0.notValidAfter) })
                            verdict.succeed(.failed)
                        }
                    )
                    try channel.pipeline.syncOperations.addHandler(handler)
                }
            }
            .connect(host: host, port: port)
            .whenFailure { _ in shown.succeed(nil) }
        let seconds = try? await shown.futureResult.get()
        limit.cancel()
        guard let seconds else { return nil }
        let end = Date(timeIntervalSince1970: TimeInterval(seconds))
        return end < Date() ? String(end.ISO8601Format().prefix(10)) : nil
    }
}
