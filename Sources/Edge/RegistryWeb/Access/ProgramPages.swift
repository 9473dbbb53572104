import Hummingbird
import Numbering
import Registry

/// `/login/program`: authorizes a program on the visitor's machine, for `e164 login --browser`.
struct ProgramPages: Sendable {
    let sessions: Sessions

    var handlers: [PageHandler] {
        [
            PageHandler(.get, "/login/program", .person, handle: ask),
            PageHandler(.post, "/login/program", .person, handle: allow),
        ]
    }

    private func ask(_ request: PageRequest) async throws -> Response {
        let port = try Self.port(request.query["port"])
        return request.page(
            "program",
            title: "Authorize a program",
            ["port": "\(port)", "challenge": request.query["challenge"] ?? "", "actor": try request.person().actor]
        )
    }

    private func allow(_ request: PageRequest) async throws -> Response {
        let port = try Self.port(request.form["port"])
        let challenge = request.form["challenge"] ?? ""
        let code = try await sessions.allowProgram(
            challenge: challenge,
            request.command(),
            in: request.session,
            from: request.origin
        )
        // Redirect only to the loopback address, so that the person who created the login link can choose only the TCP
        // port and not the host.
        let address = "http://127.0.0.1:\(port)/?code=" + code.text
        return request.page("program", title: "Authorize a program", ["address": address])
    }

    private static func port(_ text: String?) throws -> UInt16 {
        guard let port = text.flatMap({ UInt16($0) }), port >= 1_024 else { throw Explanation.notFound }
        return port
    }
}
