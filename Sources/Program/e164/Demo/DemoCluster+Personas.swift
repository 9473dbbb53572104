import Commands
import Formats
import Foundation
import Node
import Numbering
import Server

/// The logins that the console offers with one click.
extension DemoCluster {
    var personasPath: String { directory + "/personas.json" }

    /// Every persona, in the order of the console's buttons.
    private func cast() throws -> [(name: String, label: String, role: Role, ocn: String?, login: String)] {
        let country = try country()
        let (one, two) = (country.losing, country.gaining)
        return [
            ("subscriber", "Subscriber", .subscriber, one.ocn, country.subscribersNumber),
            (one.name, one.label, .carrier, one.ocn, "carrier@demo.example"),
            (two.name, two.label, .carrier, two.ocn, "carrier@\(two.name).demo.example"),
            ("administrator", "Administrator", .systemAdministrator, nil, "admin@demo.example"),
            ("customer", "Customer", .customer, one.ocn, "customer@business.demo.example"),
            ("\(one.name)-manager", "\(one.label) manager", .ocnManager, one.ocn, "manager@demo.example"),
            ("\(two.name)-manager", "\(two.label) manager", .ocnManager, two.ocn, "manager@\(two.name).demo.example"),
            ("auditor", "Auditor", .auditor, nil, "auditor@registry.demo.example"),
        ]
    }

    /// Returns every persona with its password, which is new unless an earlier run chose one. Nodes read the passwords
    /// when they start, so the passwords are chosen before the accounts exist.
    func choosePersonas() throws -> [PersonaFile.Persona] {
        let listed = try listedAccounts()
        let earlier = PersonaFile.load(personasPath)?.personas ?? []
        // The customer's login belongs to one of the sample customers.
        let cast = try cast().filter { $0.role != .customer || takesSamples || hasSamples }
        return cast.map { name, label, role, ocn, login in
            let known = listed.first { $0.login == login }?.password ?? earlier.first { $0.login == login }?.password
            let random = Identifier(high: .random(in: 0 ... .max), low: .random(in: 0 ... .max))
            let password = known ?? String(random.base32.suffix(16).lowercased())
            return PersonaFile.Persona(
                name: name,
                label: label,
                role: role.rawValue,
                ocn: ocn,
                login: login,
                password: password
            )
        }
    }

    /// Writes the file that the nodes read, with the personas that will have an account.
    func offer(_ personas: [PersonaFile.Persona], withSamples: Bool) throws {
        let listed = try listedAccounts().map(\.login)
        let hasAll = withSamples || hasLogins
        let dnsPort = try DemoRouteServer.ports(of: self).dns
        let file = PersonaFile(
            personas: personas.filter { hasAll || listed.contains($0.login) },
            block: hasSamples || (withSamples && takesSamples) ? try country().visitorsBlock : nil,
            dnsPort: [dnsPort, dnsPort + 1].allSatisfy(LocalPort.isFree) ? dnsPort : nil
        )
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys]
        try Self.writePrivately(try encoder.encode(file), to: personasPath)
    }

    /// The options that make a node offer the personas. A node that was reconfigured to serve other machines gets none.
    func personaOptions(for configuration: NodeConfiguration) -> [String] {
        guard FileManager.default.fileExists(atPath: personasPath) else { return [] }
        if let obstacle = PersonaFile.obstacle(in: configuration) {
            Terminal.say("Node \(configuration.node) has no one-click login, because \(obstacle).")
            return []
        }
        return ["--demo-personas", personasPath]
    }

    /// The accounts in `demo.json`, or the one that it will start with.
    func listedAccounts() throws -> [DemoFile.Account] {
        if let file = try DemoFile.load(from: directory) { return file.accounts ?? [] }
        let text = FileManager.default.contents(atPath: directory + "/first-account") ?? Data()
        let lines = String(decoding: text, as: UTF8.self).split(separator: "\n").map(String.init)
        guard lines.count == 2 else { return [] }
        return [DemoFile.Account(role: Role.systemAdministrator.rawValue, mail: lines[0], password: lines[1])]
    }
}

extension DemoFile.Account {
    var login: String { mail ?? number ?? "" }

    init(_ persona: PersonaFile.Persona) {
        let isSubscriber = persona.role == Role.subscriber.rawValue
        self.init(
            role: persona.role,
            mail: isSubscriber ? nil : persona.login,
            number: isSubscriber ? persona.login : nil,
            ocn: persona.ocn,
            password: persona.password
        )
    }
}
