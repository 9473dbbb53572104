import Crypto
import Formats
import Foundation
import Hummingbird
import Logging
import RegistryClient
import RegistryContract

/// Logs in through the browser, which has access to the user's passkeys. The browser redirects to a loopback port with
/// a code.
///
/// Sources: RFC 8252, section 7.3; RFC 7636 (PKCE) for the verifier, without which the code is useless.
struct BrowserLogIn {
    let client: RegistryClient

    /// How long the user has to approve the login.
    private static let timeout = Duration.seconds(300)

    /// Passes the login page's URL to `show`, then waits for the user to approve the login.
    func run(show: @escaping @Sendable (String) -> Void) async throws -> Model<API.OpenedSession> {
        let verifier = SymmetricKey(size: .bits256).withUnsafeBytes { URLSafeBase64.encode($0) }
        let challenge = URLSafeBase64.encode(SHA256.hash(data: Data(verifier.utf8)))
        let node = client.configuration.nodes[0]
        let code = try await Self.code { port in
            show("\(node)/login/program?port=\(port)&challenge=\(challenge)")
        }
        return try await client.v1.sessions.logIn {
            $0.code = code
            $0.verifier = verifier
        }
    }

    /// Listens on loopback until the browser delivers a code.
    private static func code(onReady: @escaping @Sendable (Int) -> Void) async throws -> String {
        let (codes, continuation) = AsyncStream.makeStream(of: String.self)
        let router = Router()
        router.get("/") { request, _ in
            guard let code = request.uri.queryParameters.get("code") else { throw HTTPError(.badRequest) }
            continuation.yield(code)
            return "You are logged in. Go back to the terminal.\n"
        }
        let application = Application(
            router: router,
            configuration: .init(address: .hostname("127.0.0.1", port: 0)),
            onServerRunning: { channel in onReady(channel.localAddress?.port ?? 0) },
            logger: Logger(label: "login") { _ in SwiftLogNoOpLogHandler() }
        )
        return try await withThrowingTaskGroup(of: String?.self) { group in
            group.addTask {
                try await application.run()
                return nil
            }
            group.addTask {
                for await code in codes {
                    // Give the confirmation page time to reach the browser.
                    try await Task.sleep(for: .milliseconds(200))
                    return code
                }
                return nil
            }
            group.addTask {
                try await Task.sleep(for: timeout)
                return nil
            }
            defer { group.cancelAll() }
            guard let code = try await group.next() ?? nil else { throw NoAnswer() }
            return code
        }
    }

    struct NoAnswer: Error, CustomStringConvertible {
        var description: String { "The login was not approved in the browser in time. Try again." }
    }

    /// Opens a URL in the default browser. On a machine without a desktop, the user copies the URL instead.
    static func open(_ address: String) {
        let program = Process()
        program.executableURL = URL(fileURLWithPath: "/usr/bin/xdg-open")
        program.arguments = [address]
        program.standardError = FileHandle.nullDevice
        program.standardOutput = FileHandle.nullDevice
        try? program.run()
    }
}
