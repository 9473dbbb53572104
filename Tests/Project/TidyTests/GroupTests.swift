import Foundation
import Testing

/// The direction between the groups of `Registry`, as docs/internals/ARCHITECTURE.md draws it.
///
/// This reads only the names of types. For `Store`, scripts/test-store-group also finds what other groups add in extensions.
struct GroupTests {
    /// A group can use the types of the groups before it.
    static let groups = ["Store", "Routes", "Numbers", "Ports", "Carriers", "Access", "Bulk", "History", "Cluster"]

    /// The types of later groups that a group uses anyway, and why. `Store` has none. Shorten this list, and don't add to it.
    static let exceptions: [(reason: String, types: [String], usedBy: [String])] = [
        ("a port order decides for its numbers", ["PortOrderBook"], ["Routes", "Numbers"]),
        ("a change can end or outlive a port", ["PortOrderExit", "PortReversals", "RevivablePorts"], ["Numbers"]),
        ("a merger changes whose a number is", ["CarrierMergers"], ["Routes", "Numbers", "Ports"]),
        ("a merger holds a route claim", ["Mergers"], ["Routes"]),
        ("a merger erases the customers that it has moved", ["Erasures"], ["Carriers"]),
        ("a PIN is hashed like a password", ["PasswordHash", "Secrets"], ["Ports"]),
        ("work on many numbers reports as a job does", ["JobReport", "Jobs"], ["Numbers", "Ports"]),
        ("a reclaim finds its numbers by the job that released them", ["JobSpec"], ["Numbers"]),
        ("a list of blocks reports as an import does", ["ImportReport"], ["Carriers"]),
        ("a carrier that lost a number sees that in the log", ["LogEntry"], ["Numbers"]),
        ("a request sends a message", ["Recipients"], ["Ports", "Carriers"]),
        ("a sign-up shows its code in the demo", ["DevelopmentOutbox"], ["Access"]),
        ("member companies vote on some acts", ["Motion"], ["Numbers", "Ports", "Carriers"]),
        ("member companies vote on some acts", ["RefereedAct"], ["Numbers"]),
        ("member companies vote on credentials", ["ProposedChange", "SharedCredentials"], ["Access"]),
        ("sealing moves an account to another key", ["AccountMove"], ["Access", "History"]),
        ("the log has the changes of membership", ["Cluster"], ["History"]),
    ]

    private static func folder(_ group: String) -> String { "Sources/Registry/" + group }

    /// The first capture group of each match, in code without its comments and literals.
    private static func names(_ pattern: String, in group: String) throws -> Set<String> {
        let code =
            try Tree.files(folder(group), ending: ".swift").map(Tree.text).joined()
            .replacingOccurrences(of: #"//[^\n]*|"(?:\\.|[^"\\\n])*""#, with: "", options: .regularExpression)
            as NSString
        let matches = try NSRegularExpression(pattern: pattern, options: .anchorsMatchLines)
            .matches(in: code as String, range: NSRange(location: 0, length: code.length))
        return Set(matches.map { code.substring(with: $0.range(at: 1)) })
    }

    @Test("A group uses only the types of earlier groups, and its listed exceptions")
    func direction() throws {
        let declaration =
            #"^(?:(?:public|package|final|indirect) )*(?:struct|class|enum|actor|protocol|typealias) (\w+)"#
        var later: Set<String> = []
        for group in Self.groups.reversed() {
            let used = try Self.names(#"(?<![.\w])([A-Z]\w+)"#, in: group).intersection(later)
            let listed = Set(Self.exceptions.filter { $0.usedBy.contains(group) }.flatMap(\.types))
            #expect(used.subtracting(listed).isEmpty, "\(group) uses types of a later group")
            #expect(listed.subtracting(used).isEmpty, "\(group) no longer needs these exceptions")
            let declared = try Self.names(declaration, in: group)
            #expect(!declared.isEmpty)
            later.formUnion(declared)
        }
    }

    @Test(
        "The layers have the same groups",
        arguments: [
            ("Registry", []), ("Numbering", []), ("RegistryContract", ["Common", "Declaration", "Problems"]),
            ("RegistryHTTP", ["Exchange", "Problems"]), ("RegistryAPI", ["Dispatch", "Exchange", "OpenAPI"]),
            ("RegistryWeb", ["Demo", "Exchange", "Forms", "Site"]), ("Commands", ["Options", "Output", "Terminal"]),
        ] as [(String, [String])]
    )
    func layers(module: String, plumbing: [String]) throws {
        let depth = try #require(Tree.modules[module]).split(separator: "/").count
        let paths = Tree.module(module).map { $0.split(separator: "/").dropFirst(depth).dropLast() }
        #expect(Set(paths.compactMap(\.first).map(String.init)).subtracting(Self.groups) == Set(plumbing))
    }
}
