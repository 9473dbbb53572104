public import AsyncHTTPClient
import NIOCore
public import NIOHTTP1
import NIOPosix
public import Numbering

/// Sends requests to addresses that others have chosen.
///
/// The address is looked up once, judged by the guard, and connected to as it was judged: a name that leads elsewhere a
/// moment later gains nothing. Redirects are not followed.
public struct GuardedClient: Sendable {
    private let addresses: AddressGuard
    /// The key of `node.yaml` that allows other addresses, for sentences.
    private let setting: String
    private let lookUp: HostLookUp

    /// How long the other side has for its answer, and for all of it together with the way there.
    private static let patience = TimeAmount.seconds(15)
    private static let wholePatience = Duration.seconds(30)

    public init(addresses: AddressGuard, setting: String, lookUp: HostLookUp = .system) {
        self.addresses = addresses
        self.setting = setting
        self.lookUp = lookUp
    }

    /// Why there is no answer, as a part of a sentence. Without addresses: what names mean inside is not for everybody.
    public struct Failure: Error, Hashable, Sendable {
        public let reason: String

        public init(reason: String) {
            self.reason = reason
        }
    }

    public struct Response: Sendable {
        public var status: Int
        public var headers: HTTPHeaders
        /// The beginning of it, if it is longer than what was to be read or broke off.
        public var body: [UInt8]
        public var isWhole: Bool
    }

    /// Why nothing would ever be sent to an address, as a rule that it breaks; `nil` as long as nobody asks where its name leads.
    public func problem(of address: WebAddress) -> String? {
        guard addresses.verdict(on: address.host) != .isRefused else {
            return "must be a public address, or in a network that '\(setting)' in node.yaml names"
        }
        guard address.isSecure || addresses.allowsOthers else {
            return "must begin with https://; http:// is for networks that '\(setting)' in node.yaml names"
        }
        return nil
    }

    /// `request`: Its URL is that of `address`.
    /// `limit`: The most bytes of the answer's body that are read.
    public func send(
        _ request: HTTPClientRequest,
        to address: WebAddress,
        readingAtMost limit: Int
    ) async -> Result<Response, Failure> {
        guard let ip = await lookUp(address.host, address.port)?.ipAddress, let verdict = addresses.verdict(on: ip)
        else { return .failure(Failure(reason: "its host is not found")) }
        switch verdict {
        case .isRefused:
            let reason = "its host is in a network that is not public, and '\(setting)' does not allow it"
            return .failure(Failure(reason: reason))
        case .isPublic where !address.isSecure:
            return .failure(Failure(reason: "plain HTTP is for networks that '\(setting)' allows"))
        case .isPublic, .isAllowed: break
        }
        var request = request
        request.headers.replaceOrAdd(name: "User-Agent", value: "e164.space")
        return await exchange(request, at: ip, of: address.host, limit)
    }

    /// `ip`: The address that the host was found to have, which is what is connected to.
    private func exchange(
        _ request: HTTPClientRequest,
        at ip: String,
        of host: String,
        _ limit: Int
    ) async -> Result<Response, Failure> {
        var configuration = HTTPClient.Configuration(redirectConfiguration: .disallow)
        configuration.dnsOverride = [host: ip]
        configuration.timeout = .init(connect: Self.patience, read: Self.patience)
        configuration.httpVersion = .http1Only
        // Whoever refuses a connection is asked again by who wants something, if at all.
        configuration.connectionPool.retryConnectionEstablishment = false
        // Its own client: the address holds for this request only.
        let client = HTTPClient(
            eventLoopGroupProvider: .shared(MultiThreadedEventLoopGroup.singleton),
            configuration: configuration
        )
        let answer = await withTaskGroup(of: Result<Response, Failure>.self) { group in
            group.addTask { await Self.answer(client, request, limit) }
            group.addTask {
                try? await Task.sleep(for: Self.wholePatience)
                return .failure(Failure(reason: "no answer in time"))
            }
            defer { group.cancelAll() }
            return await group.next() ?? .failure(Failure(reason: "no answer in time"))
        }
        try? await client.shutdown()
        return answer
    }

    private static func answer(
        _ client: HTTPClient,
        _ request: HTTPClientRequest,
        _ limit: Int
    ) async -> Result<Response, Failure> {
        do {
            let response = try await client.execute(request, timeout: patience)
            let (body, isWhole) = await read(response.body, limit)
            return .success(
                Response(status: Int(response.status.code), headers: response.headers, body: body, isWhole: isWhole)
            )
        } catch let error as HTTPClientError where [.deadlineExceeded, .readTimeout, .connectTimeout].contains(error) {
            return .failure(Failure(reason: "no answer in time"))
        } catch {
            // Errors of others might tell addresses.
            return .failure(Failure(reason: "it can't be reached, or its certificate is not good"))
        }
    }

    private static func read(_ body: HTTPClientResponse.Body, _ limit: Int) async -> (bytes: [UInt8], isWhole: Bool) {
        var bytes: [UInt8] = []
        do {
            for try await part in body {
                let room = limit - bytes.count
                bytes += part.readableBytesView.prefix(room)
                guard part.readableBytes <= room else { return (bytes, false) }
            }
            return (bytes, true)
        } catch {
            return (bytes, false)
        }
    }
}
