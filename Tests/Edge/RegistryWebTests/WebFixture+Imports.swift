import HTTPTypes
import Testing

extension WebFixture {
    /// Pastes a table and returns the page of its preview. It then chooses from the menus if `fields` has a mapping, and
    /// confirms if `run` is `real`.
    func importing(_ fields: [String: String], as visitor: Visitor) async throws -> Reply {
        let started = try await post("/import", as: visitor, fields, from: "/help")
        guard let path = started.location, path.hasPrefix("/imports/") else { return started }
        var page = try await endedImport(at: path, as: visitor)
        if ["column", "status", "lineType"].contains(where: fields.keys.contains) {
            _ = try await post(path + "/preview", as: visitor, fields.merging(["isMapped": "1", "csv": ""]) { $1 })
            page = try await endedImport(at: path, as: visitor)
        }
        guard fields["run"] == "real", page.text.contains("id=\"import-confirm\"") else { return page }
        #expect(try await post(path + "/confirm", as: visitor).status == 303)
        return try await endedImport(at: path, as: visitor)
    }

    func endedImport(at path: String, as visitor: Visitor) async throws -> Reply {
        while true {
            let page = try await ask(.get, path, as: visitor)
            guard page.text.contains("data-reload") else { return page }
            try await Task.sleep(for: .milliseconds(50))
        }
    }
}

extension WebFixture.Reply {
    /// The path of the import whose page this is.
    var importPath: String { text.firstMatch(of: /"(\/imports\/[^"\/]+)\//).map { String($0.1) } ?? "" }
}
