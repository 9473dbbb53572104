import ArgumentParser
import Node

/// Options for the network addresses of new nodes.
struct PlaceOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            """
            The address that the new nodes listen on, if it differs from the host that peers and clients connect to. \
            Use 0.0.0.0 or :: for all interfaces.
            """,
            valueName: "address"
        )
    )
    var listen: String?

    /// Parses `host` or `host:peer:api`. An IPv6 host goes in brackets.
    func node(_ text: String, number: Int) throws -> ClusterPlan.Node {
        let (host, ports) = PlaceOptions.split(text)
        var node = ClusterPlan.Node(number: number, host: host, peerPort: 7441, apiPort: 8441)
        node.listens = listen.map { PlaceOptions.split($0).host }
        if ports.isEmpty, !host.isEmpty { return node }
        let numbers = ports.dropFirst().split(separator: ":", omittingEmptySubsequences: false).map { Int($0) }
        guard ports.first == ":", numbers.count == 2, let peerPort = numbers[0], let apiPort = numbers[1], !host.isEmpty
        else {
            throw ValidationError(
                "'\(text)' must have the form host or host:peerPort:apiPort, such as a.example.net or [::1]:7441:8441"
            )
        }
        node.peerPort = peerPort
        node.apiPort = apiPort
        return node
    }

    /// Parses the nodes of a new cluster, which are numbered from 1.
    func nodes(_ texts: [String]) throws -> [ClusterPlan.Node] {
        try texts.enumerated().map { try node($1, number: $0 + 1) }
    }

    private static func split(_ text: String) -> (host: String, ports: Substring) {
        if text.hasPrefix("["), let end = text.firstIndex(of: "]") {
            return (String(text[text.index(after: text.startIndex)..<end]), text[text.index(after: end)...])
        }
        // If the text has more colons than `host:peer:api` needs, it is an IPv6 address without brackets.
        if text.count(where: { $0 == ":" }) > 2 || text.contains("::") { return (text, "") }
        let end = text.firstIndex(of: ":") ?? text.endIndex
        return (String(text[..<end]), text[end...])
    }
}
