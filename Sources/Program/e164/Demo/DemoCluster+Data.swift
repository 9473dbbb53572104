import Commands
import Foundation
import Node
import RegistryClient
import RegistryContract
import Server

/// Loading the demo's data.
extension DemoCluster {
    /// Loads whatever the demo doesn't have yet, and writes `demo.json`.
    func load(_ personas: [PersonaFile.Persona], withData: Bool, withSamples: Bool) async throws {
        let nodes = try configurations().map { configuration in
            DemoFile.Node(
                id: configuration.node,
                api: api(configuration),
                pid: runningPid(configuration.node) ?? 0,
                data: "\(directory)/cluster/node-\(configuration.node)/data"
            )
        }
        let country = try country()
        var file: DemoFile
        if let earlier = try DemoFile.load(from: directory) {
            file = earlier
            file.nodes = nodes
        } else {
            guard let data = FileManager.default.contents(atPath: directory + "/first-key") else {
                throw DemoError("\(directory)/first-key is missing. Start over with --fresh.")
            }
            let key = String(decoding: data, as: UTF8.self)
            file = DemoFile(nodes: nodes, apiKeys: DemoFile.APIKeys(systemAdministrator: key), carriers: [])
            file.accounts = try listedAccounts()
        }
        if withData, file.carriers.isEmpty {
            let loader = try DemoLoader(nodes: nodes.map(\.api), key: file.apiKeys.systemAdministrator)
            do {
                let plan = try country.plan()
                Terminal.say("Loading \(plan == nil ? "area codes" : "the numbering plan") and carriers ...")
                if let plan { try await loader.loadHomePlan(plan) }
                try await loader.loadTables(of: country) { _, _ in }
                // Programs rely on these entries of `demo.json`, which follow the system administrator.
                let names = [country.losing.name + "-manager", country.losing.name, "subscriber"]
                let listed = names.flatMap { name in personas.filter { $0.name == name } }
                for persona in listed { try await loader.makeAccount(persona) }
                file.carriers = try await loader.makeCarriers(of: country)
                file.accounts = (file.accounts ?? []) + listed.map(DemoFile.Account.init)
            } catch {
                await loader.client.shutdown()
                throw DemoError("the demo's data could not be loaded: \(error)")
            }
            await loader.client.shutdown()
        }
        if withSamples, !hasLogins {
            // The samples use the carriers' new keys, which every node must know.
            try await waitUntilReady(nil)
            try await loadSamples(personas, file: file)
        }
        try await DemoRouteServer.createKey(for: self, file: file)
        // Programs start using any node once the file exists. Ctrl-C waits too, so that the new keys are saved.
        try await waitUntilReady(nil)
        try file.save(in: directory)
    }

    /// A demo of an earlier release holds its user's own work, which the samples must not change.
    var takesSamples: Bool { FileManager.default.fileExists(atPath: directory + "/takes-samples") }

    var hasSamples: Bool { FileManager.default.fileExists(atPath: directory + "/sample-data") }

    var hasLogins: Bool { hasSamples || FileManager.default.fileExists(atPath: directory + "/logins") }

    /// Loads the sample work if the demo takes it, and the personas that `demo.json` doesn't list.
    private func loadSamples(_ personas: [PersonaFile.Persona], file: DemoFile) async throws {
        let nodes = file.nodes.map(\.api)
        let loader = try DemoLoader(nodes: nodes, key: file.apiKeys.systemAdministrator)
        var carriers: [String: RegistryClient] = [:]
        for carrier in file.carriers {
            carriers[carrier.ocn] = try DemoLoader(nodes: nodes, key: carrier.apiKey).client
        }
        Terminal.say(takesSamples ? "Loading sample data ..." : "Adding logins ...")
        do {
            let samples = DemoSamples(country: try country(), administrator: loader.client, carriers: carriers)
            let customer: String? = try await takesSamples ? samples.load() : nil
            let listed = (file.accounts ?? []).map(\.login)
            for persona in personas where !listed.contains(persona.login) {
                // The user may have changed the password of an account that an interrupted run created.
                try await DemoLoader.unlessDone(or: [.wrongCredentials]) {
                    try await loader.makeAccount(persona, customer: customer)
                }
            }
            try Self.writePrivately(Data(), to: directory + (takesSamples ? "/sample-data" : "/logins"))
        } catch {
            Terminal.say("Some sample data is missing, and the demo will load it the next time it starts: \(error)")
        }
        for client in Array(carriers.values) + [loader.client] { await client.shutdown() }
    }
}
