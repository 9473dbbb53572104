import HTTPTypes
import Hummingbird
import Logging
import NIOCore
import Registry

/// Hummingbird's per-request context, with the request's connection. Handlers get an `APIRequest` instead.
public struct APIRequestContext: RequestContext {
    public var coreContext: CoreRequestContextStorage
    /// The ID returned in the `Request-Id` header and included in log lines about the request.
    public let id: String = Hummingbird.RequestID().description
    private let channel: any Channel

    public init(source: ApplicationRequestContextSource) {
        coreContext = .init(source: source)
        channel = source.channel
    }

    /// Adds the request ID to log metadata. Few requests log anything, so the ID is not attached to the logger up
    /// front.
    public func metadata(_ more: Logger.Metadata) -> Logger.Metadata {
        more.merging(["hb.request.id": .string(id)]) { given, _ in given }
    }

    /// Returns the request's origin. Behind a proxy that is not trusted, that is the proxy's address.
    package func origin(of request: Request, through proxies: TrustedProxies) -> RequestOrigin {
        RequestOrigin(
            address: ClientAddress.text(proxies.client(of: request, from: channel.remoteAddress)),
            client: request.headers[.userAgent] ?? ""
        )
    }

    /// Returns the host and port that the client asked for, also behind a trusted proxy.
    package func authority(of request: Request, through proxies: TrustedProxies) -> String {
        proxies.authority(of: request, from: channel.remoteAddress) ?? ""
    }

    /// Whether the client used HTTPS to reach a trusted proxy that forwards plain HTTP to the node.
    package func isSecure(_ request: Request, through proxies: TrustedProxies) -> Bool {
        proxies.isSecure(request, from: channel.remoteAddress)
    }
}
