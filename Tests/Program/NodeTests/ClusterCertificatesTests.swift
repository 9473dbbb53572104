import Foundation
import Node
import Registry
import Testing

/// The certificates in a cluster's folder, at simulated times.
struct ClusterCertificatesTests {
    private static let names = ["ca.pem", "node-1/node.pem", "node-2/node.pem", "node-3/node.pem"]

    private static func date(inDays days: Double) -> Date { Date(timeIntervalSinceNow: days * 86_400) }

    /// The whole days remaining for each file.
    private static func days(_ certificates: ClusterCertificates) throws -> [Int] {
        try certificates.list().map { Int(($0.end.timeIntervalSinceNow / 86_400).rounded()) }
    }

    private func make() throws -> (ConfigurationTests.Folder, ClusterCertificates) {
        let folder = ConfigurationTests.Folder()
        _ = try ClusterFiles.create(in: folder.path, ConfigurationTests.plan)
        return (folder, ClusterCertificates(in: folder.path))
    }

    @Test("All certificates are listed, and node certificates can be renewed even long after they expire")
    func nodes() throws {
        let (folder, certificates) = try make()
        #expect(try certificates.list().map(\.file) == Self.names.map { "\(folder.path)/\($0)" })
        #expect(try certificates.list().map(\.node) == [nil, 1, 2, 3])
        #expect(try Self.days(certificates) == [3_650, 730, 730, 730])
        let key = FileManager.default.contents(atPath: folder.path + "/node-1/node.key")
        _ = try certificates.renewNodes(now: Self.date(inDays: 1_000))
        #expect(try Self.days(certificates) == [3_650, 1_730, 1_730, 1_730])
        #expect(FileManager.default.contents(atPath: folder.path + "/node-1/node.key") == key)
    }

    @Test("A dry run reports the same renewals, also after the CA has expired, and changes no file")
    func dryRun() throws {
        let (folder, _) = try make()
        let contents = {
            (Self.names + ["ca.key"]).map { FileManager.default.contents(atPath: "\(folder.path)/\($0)") }
        }
        let before = contents()
        let later = Self.date(inDays: 4_000)
        let preview = ClusterCertificates(in: folder.path, isDryRun: true)
        let planned = try preview.renewAuthority(now: later) + preview.renewNodes(now: later)
        #expect(try preview.replaceAuthority(now: later).count == 4)
        #expect(contents() == before)
        let real = ClusterCertificates(in: folder.path)
        #expect(try real.renewAuthority(now: later) + real.renewNodes(now: later) == planned)
    }

    @Test("A node that is deployed on its own machine is renewed from a copy of its certificate")
    func copies() throws {
        let (folder, certificates) = try make()
        let copy = folder.path + "/b.pem"
        try FileManager.default.moveItem(atPath: folder.path + "/node-2/node.pem", toPath: copy)
        for node in 1...3 { try FileManager.default.removeItem(atPath: "\(folder.path)/node-\(node)") }
        #expect(throws: ConfigurationError.self) { try certificates.renewNodes(now: Date()) }
        let renewed = try certificates.renewNodes([copy], now: Self.date(inDays: 100))
        #expect(renewed.map(\.node) == [2])
        let error = #expect(throws: ConfigurationError.self) {
            try certificates.renewNodes([copy, folder.path + "/ca.pem"], now: Date())
        }
        #expect(error?.description.contains("ca.pem") ?? false)
    }

    @Test("A certificate without its key is marked as a copy, and a removed node is neither listed nor renewed")
    func copiesAndRemovedNodes() throws {
        let (folder, certificates) = try make()
        try FileManager.default.removeItem(atPath: folder.path + "/node-2/node.key")
        NodeFolders(in: folder.path).markRemoved { $0 == 3 }
        #expect(try certificates.list().map(\.isCopy) == [false, false, true])
        #expect(try certificates.renewNodes(now: Date()).map(\.node) == [1, 2])
    }

    @Test("A kept CA signs for the new cluster only, also after it is renewed")
    func kept() throws {
        let (old, _) = try make()
        let folder = ConfigurationTests.Folder()
        var plan = ConfigurationTests.plan
        plan.keptAuthority = old.path
        let created = try ClusterFiles.create(in: folder.path, plan)
        let certificates = ClusterCertificates(in: folder.path)
        #expect(FileManager.default.contentsEqual(atPath: old.path + "/ca.key", andPath: folder.path + "/ca.key"))
        _ = try certificates.renewAuthority(now: Date())
        #expect(try certificates.renewNodes(now: Date()).count == 3)
        #expect(try SignedRecovery(directory: folder.path).cluster == created.clusterID)
        #expect(throws: ConfigurationError.self) {
            try certificates.renewNodes([old.path + "/node-1/node.pem"], now: Date())
        }
    }

    @Test("An expired CA is renewed along with its nodes, and the earlier error explains how")
    func authority() throws {
        let (folder, certificates) = try make()
        let later = Self.date(inDays: 4_000)
        let error = #expect(throws: ConfigurationError.self) { try certificates.renewNodes(now: later) }
        #expect(error?.description.contains("--root-ca") ?? false)
        #expect(try certificates.renewAuthority(now: later).count == 4)
        _ = try certificates.renewNodes(now: later)
        #expect(try Self.days(certificates) == [7_650, 4_730, 4_730, 4_730])
        let files = ["", "/node-1", "/node-2", "/node-3"].map { folder.path + $0 + "/ca.pem" }
        #expect(Set(files.map { FileManager.default.contents(atPath: $0) }).count == 1)
    }

    @Test("A lost CA key is replaced, and the old one is trusted until the next renewal")
    func newKey() throws {
        let (folder, certificates) = try make()
        try FileManager.default.removeItem(atPath: folder.path + "/ca.key")
        #expect(throws: ConfigurationError.self) { try certificates.renewNodes(now: Date()) }
        _ = try certificates.replaceAuthority(now: Date())
        func count() throws -> Int {
            try String(contentsOfFile: folder.path + "/node-1/ca.pem", encoding: .utf8)
                .components(separatedBy: "BEGIN CERTIFICATE").count - 1
        }
        #expect(try count() == 2)
        #expect(try certificates.list().filter { $0.node == nil }.map(\.isPrevious) == [false, true])
        _ = try certificates.renewNodes(now: Date())
        #expect(try count() == 2)
        _ = try certificates.renewAuthority(now: Date())
        #expect(try count() == 1)
        let attributes = try FileManager.default.attributesOfItem(atPath: folder.path + "/ca.key")
        #expect(attributes[.posixPermissions] as? Int == 0o600)
    }
}
