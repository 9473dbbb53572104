import Formats
import HTTPTypes
import Testing

/// Sends a file through `/v1/imports`. The oracle judges the job as it would the route that waits for it.
extension World {
    static let importKinds = [
        "POST /v1/numbers/import": ["kind=numbers", "unknownColumns=reject"],
        "POST /v1/numbers/take-over": ["kind=migration"],
    ]

    /// Returns the job's report or problem. With `hasPreview`, the file is previewed and then confirmed.
    func importAsJob(_ request: Request, _ client: Client, hasPreview: Bool) async throws -> Reply {
        let query = request.query + (Self.importKinds[request.route] ?? []) + (hasPreview ? ["dryRun=true"] : [])
        var upload = Request("POST /v1/imports", query: query, csv: request.csv)
        upload.idempotencyKey = request.idempotencyKey
        var job = try await ended(upload, client)
        guard let id = job["id"] else { return job }
        if hasPreview, job["state"] == "done" {
            job = try await ended(Request("POST /v1/imports/{id}/confirm", id), client)
        }
        if let rejected = job.json?["report"]?["problems"]?.elements {
            let rows = try await call(Request("GET /v1/imports/{id}/rejected", id), client).text
            #expect(rows.count(where: \.isNewline) == rejected.count + 1, "\(rows)")
            _ = try await call(Request("GET /v1/imports/{id}/absent", id), client)
        }
        #expect(try await call(Request("DELETE /v1/imports/{id}", id), client).isSuccess)
        #expect(try await call(Request("GET /v1/imports/{id}/rejected", id), client).status == 404)
        let answer = try #require(job.json?["problem"] ?? job.json?["report"], "\(job.text)")
        return Reply(status: Int(answer["status"]?.integer ?? 200), headers: [:], bytes: answer.bytes)
    }

    private func ended(_ request: Request, _ client: Client) async throws -> Reply {
        var job = try await call(request, client)
        guard let id = job["id"] else { return job }
        repeat {
            job = try await call(Request("GET /v1/imports/{id}", id, query: ["wait=60"]), client)
        } while ["waiting", "reading", "working"].contains(job["state"])
        return job
    }

    private func call(_ request: Request, _ client: Client) async throws -> Reply {
        let reply = try await node.server.respond(to: request, token: client.token)
        coverage.note(request, reply)
        return reply
    }
}
