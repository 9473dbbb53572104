import Foundation
import HTTPTypes
import Hummingbird
import Logging
import NIOCore
import RegistryHTTP
import Synchronization

/// Does what Hummingbird's `Application` does around a responder: creates a context for each request and adds a date to
/// each response.
final class RootResponder<Responder: HTTPResponder<APIRequestContext>>: Sendable {
    let responder: Responder
    let logger: Logger
    private let clock = HeaderClock()

    init(responder: Responder, logger: Logger) {
        self.responder = responder
        self.logger = logger
    }

    @Sendable func answer(_ request: Request, _ channel: any Channel) async -> Response {
        let context = APIRequestContext(source: ApplicationRequestContextSource(channel: channel, logger: logger))
        var response: Response
        do {
            response = try await responder.respond(to: request, context: context)
        } catch {
            logger.error("Request failed unexpectedly", metadata: context.metadata(["error": "\(error)"]))
            response = Response(status: .internalServerError)
        }
        response.headers[.date] = clock.text
        return response
    }
}

/// The current time in HTTP header format, computed once per second.
private final class HeaderClock: Sendable {
    private let last = Mutex((second: time_t(0), text: ""))

    var text: String {
        let now = time(nil)
        return last.withLock { last in
            if last.second != now { last = (now, Self.text(at: now)) }
            return last.text
        }
    }

    private static func text(at second: time_t) -> String {
        var second = second
        var parts = tm()
        gmtime_r(&second, &parts)
        // The day and month names are English, because a program that never calls setlocale uses the C locale.
        return String(unsafeUninitializedCapacity: 64) { text in
            text.withMemoryRebound(to: CChar.self) { text in
                guard let start = text.baseAddress else { return 0 }
                return strftime(start, text.count, "%a, %d %b %Y %H:%M:%S GMT", &parts)
            }
        }
    }
}
