import Commands
import Foundation
import Node
import Numbering
import Server

/// What the demo prints.
extension DemoCluster {
    private func savedFile() throws -> DemoFile {
        guard let file = try DemoFile.load(from: directory) else {
            throw DemoError("there is no demo in \(directory): start one with scripts/demo, or name it with --data")
        }
        return file
    }

    /// The short text that is printed once the demo is running. Scripts wait for the words "Ctrl-C stops".
    func welcome() throws -> String {
        let (file, country) = (try savedFile(), try country())
        let (nodes, plan) = (file.nodes, try country.plan())
        var ideas: [String] = []
        if hasSamples {
            let (pin, losing, gaining) = (plan?.pinWord ?? "PIN", country.losing.label, country.gaining.label)
            ideas.append(
                "Port a number with a \(pin). Get it from \(losing), hand the \(pin) to \(gaining), and calls follow."
            )
        }
        if nodes.count >= 3 { ideas.append("Stop a node. There is no central server, so the others carry on.") }
        if hasSamples { ideas.append("Race two carriers for the same number. Exactly one of them gets it.") }
        var lines = [
            "", "A registry of \(nodes.count) node\(nodes.count == 1 ? "" : "s") is running. Open its console:", "",
            "  \(nodes.first?.api ?? "")", "",
        ]
        if let plan, !file.carriers.isEmpty {
            lines += ["Its numbering plan is \(plan.title).", DemoCountry.planNotice, ""]
        }
        if !ideas.isEmpty, FileManager.default.fileExists(atPath: personasPath) {
            lines += ["Its first page leads you through these, with no password to type:", ""]
            lines += ideas.enumerated().map { "  \($0.offset + 1). \($0.element)" } + [""]
        }
        lines += [
            "For API keys, passwords and commands to try, run:", "",
            "  \(NodeProcess.executable.shellWord) demo logins --data \(directory.shellWord)", "",
            "Ctrl-C stops everything. Your data is kept.",
        ]
        return lines.joined(separator: "\n")
    }

    /// The text of `e164 demo logins`.
    func logins() throws -> String {
        let (file, country) = (try savedFile(), try country())
        let program = NodeProcess.executable
        var lines = ["The demo in \(directory):", ""]
        for node in file.nodes {
            let process = runningPid(node.id).map { "process \($0)" } ?? "not running"
            lines.append("  node \(node.id)   \(node.api)   \(process)")
        }
        let routeServer = DemoRouteServer.pid(in: self)
        let ports = try DemoRouteServer.ports(of: self)
        if let routeServer {
            let addresses = "DNS on 127.0.0.1:\(ports.dns)   http://127.0.0.1:\(ports.http)"
            lines += ["", "  route server   \(addresses)   process \(routeServer)"]
        }
        lines += ["", "API keys:", "", "  system administrator   \(file.apiKeys.systemAdministrator)"]
        for carrier in file.carriers { lines.append("  \(carrier.ocn)  \(carrier.name)   \(carrier.apiKey)") }
        if let node = file.nodes.first {
            lines += ["", "The console: \(node.api)   (every node serves it)", "Log in there, or with e164 login:", ""]
        }
        let accounts = PersonaFile.load(personasPath)?.personas.map(DemoFile.Account.init) ?? file.accounts ?? []
        let width = accounts.map(\.login.count).max() ?? 0
        for account in accounts {
            let name = account.login.padding(toLength: width, withPad: " ", startingAt: 0)
            let ocn = account.ocn.map { " of \($0)" } ?? ""
            lines.append("  \(name)   password \(account.password)   \(account.role)\(ocn)")
        }
        if file.carriers.count >= 2, file.nodes.count >= 2, let pid = runningPid(file.nodes[1].id) {
            let (one, two) = (file.carriers[0], file.carriers[1])
            let (first, second) = (file.nodes[0], file.nodes[1])
            let (city, areaCode, number, next) = country.examples
            // Always pass `--demo`. Otherwise a saved login or a different working directory would select another
            // cluster.
            let demo = " --demo \(directory.shellWord)"
            let data = " --data \(directory.shellWord)"
            lines += [
                "", "Commands to try:", "",
                "  export PATH=\"\(URL(fileURLWithPath: program).deletingLastPathComponent().path):$PATH\"",
                "",
                "  1. Find available numbers in \(city):",
                "       e164 number find --area-code \(areaCode) --limit 5\(demo)",
                "  2. Race two carriers for one number on two nodes. One gets it, and the other is told who did:",
                "       e164 number allocate \(number) --node \(first.api) --api-key \(one.apiKey) &",
                "       e164 number allocate \(number) --node \(second.api) --api-key \(two.apiKey) ; wait",
                "  3. Show the number's history and verify its hash chain:",
                "       e164 number history \(number) --verify\(demo)",
                "  4. Kill node \(second.id) and keep allocating:",
                "       kill -9 \(pid); e164 number allocate \(next) --api-key \(one.apiKey)\(demo)",
                "  5. Restart the node and watch it catch up:",
                "       e164 demo start-node \(second.id)\(data); e164 cluster status\(demo)",
            ]
        }
        if routeServer != nil, !file.carriers.isEmpty {
            lines += [
                "",
                "Ask the route server where to send a call, as a switch does. It answers even if every node is down:",
                "", "  " + DemoRouteServer.digCommand(country.subscribersNumber, dnsPort: ports.dns),
            ]
        }
        return lines.joined(separator: "\n")
    }
}
