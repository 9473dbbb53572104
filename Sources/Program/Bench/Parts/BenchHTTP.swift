import ArgumentParser
import Commands
import Foundation
import Logging

/// `e164 bench http`.
struct BenchHTTP: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "http",
        abstract: "Run a node's HTTP server on its own, as a target for a load generator.",
        discussion: """
            The server listens on loopback and immediately answers POST /v1/numbers/NUMBER/allocate with status 201 \
            and a body of the size set by --body. The command prints the server's URL when it is ready, and runs until \
            it receives SIGINT or SIGTERM. The benchmark in Benchmarks/bounds uses wrk to generate load for this server.

            Example:
              e164 bench http --port 8080 --body 700
            """
    )

    @Option(help: "The port to listen on. Use 0 for any free port.")
    var port = 0

    @Option(help: ArgumentHelp("The size of the response body, in bytes.", valueName: "bytes"))
    var body = 700

    func validate() throws {
        guard (0...65_535).contains(port) else { throw ValidationError("--port must be from 0 to 65535") }
        guard (0...1_000_000).contains(body) else { throw ValidationError("--body must be from 0 to 1000000") }
    }

    func run() async throws {
        var logger = Logger(label: "e164") { StreamLogHandler.standardError(label: $0) }
        logger.logLevel = .warning
        do {
            try await HTTPBound.serve(port: port, bodyBytes: body, logger: logger) { port in
                FileHandle.standardOutput.write(Data("http://127.0.0.1:\(port)\n".utf8))
            }
        } catch {
            throw ExitStatus.unavailable.error("\(error)")
        }
    }
}
