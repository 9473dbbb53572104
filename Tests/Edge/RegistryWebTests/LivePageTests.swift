import HTTPTypes
import Hummingbird
import HummingbirdTesting
import Logging
import Registry
import RegistryAPI
import RegistryHTTP
import RegistryTestSupport
import RegistryWeb
import Testing

@Suite("Live pages and downloads of the console", .timeLimit(.minutes(Hang.minutes)))
struct LivePageTests {
    enum Ending: CaseIterable, Sendable {
        case logOut, expiry
    }

    private func status(
        of path: String,
        as visitor: WebFixture.Visitor,
        _ web: WebFixture,
        _ api: APIConfiguration
    ) async throws -> HTTPResponse.Status {
        var configuration = WebConfiguration(api: api, isSecure: false)
        configuration.assetFolders = []
        let responder = RegistryWeb.responder(
            api: RegistryAPI.responder(registry: web.core.registry, configuration: api),
            registry: web.core.registry,
            configuration: configuration,
            logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
        )
        let headers: HTTPFields = [.cookie: "e164_session=" + (try #require(web.sessions[visitor]))]
        return try await Application(responder: responder).test(.router) {
            try await $0.execute(uri: path, method: .get, headers: headers).status
        }
    }

    @Test("A live page ends with its session", arguments: Ending.allCases)
    func sessionEnds(ending: Ending) async throws {
        let web = try await WebFixture()
        let api = APIConfiguration()
        async let answered = status(of: "/cluster/events", as: .systemAdministrator, web, api)
        try await poll { api.streamSlots.statistics(of: .livePages).open > 0 }
        switch ending {
        case .logOut: _ = try await web.post("/logout", as: .systemAdministrator)
        case .expiry: web.core.clock.advance(days: 90)
        }
        #expect(try await answered == .ok)
    }

    @Test("The console's export needs a slot")
    func export() async throws {
        var api = APIConfiguration()
        api.streams.maximumExports = 0
        #expect(try await status(of: "/numbers.csv", as: .carrier, try await WebFixture(), api) == .serviceUnavailable)
    }
}
