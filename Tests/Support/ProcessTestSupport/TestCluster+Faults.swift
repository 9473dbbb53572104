import Foundation
import TestTiers

/// Disk and clock faults for a node, injected by the library that `scripts/build-faults` builds from
/// `Tests/Faults/faults.c`.
extension TestCluster {
    /// The available faults. The comment at the top of the library describes each one.
    package enum Fault: String, Sendable {
        case failSync = "fail-sync"
        case failWrite = "fail-write"
        case room
        case slow
        case lie
        case powerFailed = "power-failed"
        case clock
    }

    /// The library's path. The first use builds it.
    package static var faultLibrary: String {
        get throws { try ChildProcess.output(of: [RepositoryFile.path("scripts/build-faults")]) }
    }

    /// The folder on a node's faulty disk.
    package func disk(of node: Int) -> String { disk.hasPrefix("/") ? disk : "\(directory)/node-\(node)/\(disk)" }

    private func control(_ node: Int) -> String { "\(directory)/node-\(node)/faults" }

    /// Begins a fault, or changes it.
    package func begin(_ fault: Fault, at node: Int, _ text: String = "") throws {
        try FileManager.default.createDirectory(atPath: control(node), withIntermediateDirectories: true)
        // Rename the file into place, so that a partial file is never read.
        try Data(text.utf8).write(to: URL(fileURLWithPath: "\(control(node))/\(fault.rawValue)"), options: .atomic)
    }

    package func end(_ fault: Fault, at node: Int) {
        try? FileManager.default.removeItem(atPath: "\(control(node))/\(fault.rawValue)")
    }

    /// Whether a one-time fault is still pending.
    package func isPending(_ fault: Fault, at node: Int) -> Bool {
        FileManager.default.fileExists(atPath: "\(control(node))/\(fault.rawValue)")
    }

    /// How much unsynced data a power failure loses.
    package enum Loss: String, Sendable {
        /// Loses all but a random part, as a torn write does. Sometimes nothing important is lost.
        case tail
        case everything
    }

    /// Stops nodes immediately, as a power failure does. Their unsynced data is lost at their next start.
    package func cutPower(_ nodes: [Int], losing loss: Loss = .tail) throws {
        for node in nodes {
            kill(node)
            try begin(.powerFailed, at: node, loss.rawValue)
        }
    }

    /// The variables that load the library. Its folder goes on the search path, because `LD_PRELOAD` splits at spaces.
    package static func preloading(_ library: String, disk: String, control: String) -> [String: String] {
        let file = URL(fileURLWithPath: library)
        let inherited = ProcessInfo.processInfo.environment["LD_LIBRARY_PATH"].map { ":" + $0 } ?? ""
        return [
            "LD_PRELOAD": file.lastPathComponent, "LD_LIBRARY_PATH": file.deletingLastPathComponent().path + inherited,
            "E164_FAULTS_DISK": disk, "E164_FAULTS_CONTROL": control,
        ]
    }

    /// The environment of a node's process.
    package func environment(of node: Int) throws -> [String: String] {
        var variables = ProcessInfo.processInfo.environment
        if let faults {
            for folder in [control(node), disk(of: node)] {
                try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
            }
            variables.merge(Self.preloading(faults, disk: disk(of: node), control: control(node))) { $1 }
        }
        return variables
    }
}
