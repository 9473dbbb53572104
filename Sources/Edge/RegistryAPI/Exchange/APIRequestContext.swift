import HTTPTypes
import Hummingbird
import Logging
import NIOCore
import Registry

/// What Hummingbird carries along with a request, and the connection that it came by: a route's handler gets a `APIRequest`.
public struct APIRequestContext: RequestContext {
    public var coreContext: CoreRequestContextStorage
    /// What the answer says as its `Request-Id`, and the log beside what it has about the request.
    public let id: String = Hummingbird.RequestID().description
    private let channel: any Channel

    public init(source: ApplicationRequestContextSource) {
        coreContext = .init(source: source)
        channel = source.channel
    }

    /// For the log's lines about this request. Few requests have any, so its logger does not carry the id along.
    public func metadata(_ more: Logger.Metadata) -> Logger.Metadata {
        more.merging(["hb.request.id": .string(id)]) { given, _ in given }
    }

    /// Where a request comes from. Behind a proxy that nobody named, that is the proxy.
    package func origin(of request: Request, through proxies: TrustedProxies) -> RequestOrigin {
        RequestOrigin(
            address: ClientAddress.text(proxies.client(of: request, from: channel.remoteAddress)),
            client: request.headers[.userAgent] ?? ""
        )
    }

    /// Whether a client came by HTTPS to a proxy that speaks plain HTTP with the node.
    package func isSecure(_ request: Request, through proxies: TrustedProxies) -> Bool {
        proxies.isSecure(request, from: channel.remoteAddress)
    }
}
