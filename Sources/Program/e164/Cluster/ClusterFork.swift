import ArgumentParser
import Commands
import Formats
import Numbering
import RegistryClient
import RegistryContract

/// `e164 cluster fork`.
struct ClusterFork: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "fork",
        abstract: "List and resolve records that have conflicting values.",
        subcommands: [ClusterForkList.self, ClusterForkKeep.self]
    )
}

/// `e164 cluster fork list`.
struct ClusterForkList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List the forked records, with one row for each value.",
        discussion: """
            A record forks if a node is started from an older copy of its data, and votes before a peer can tell. Each \
            value may have been acknowledged to a client. Reads and routes use the current one, and the record accepts \
            no changes until you keep one with `e164 cluster fork keep`. The last column has the fields that differ.

            Example:
              e164 cluster fork list
            """
    )

    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            let forks = try await client.forks()
            if forks.isEmpty, output.format == .table, !output.quiet {
                Terminal.say("No record has forked.")
            } else {
                forks.write(output)
            }
        }
    }
}

/// `e164 cluster fork keep`.
struct ClusterForkKeep: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "keep",
        abstract: "Keep one value of each forked record, and discard its others.",
        discussion: """
            The value becomes the record's next version, and the record accepts changes again. The command prints \
            the other values with their authors. Tell those authors, because their changes are lost.

            Example:
              e164 cluster fork keep 5c1f9e02-a7b34d18
            """
    )

    @Argument(help: ArgumentHelp("The IDs of the values to keep, from `e164 cluster fork list`.", valueName: "id"))
    var ids: [String]

    @OptionGroup var review: ReviewOptions
    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func run() async throws {
        try await client.run { client in
            let choices = try choices(in: await client.forks())
            let goesOn = try await review.review("Permanently discard the other values?") {
                choices.flatMap { fork, id in
                    fork.values.map { "\(fork.record): \($0.id == id ? "keep" : "discard") \($0.id) \($0.differences)" }
                }
            }
            guard goesOn else { return }
            var discarded: [Model<API.Fork>] = []
            // No history has a displaced value, so these are also printed if a later record fails.
            defer {
                if !discarded.isEmpty { Terminal.say("These values were discarded. Tell their authors.") }
                if !discarded.isEmpty || output.format != .table { discarded.write(output) }
            }
            var hasProposed = false
            for (var fork, id) in choices {
                fork.values.removeAll { $0.id == id }
                do throws(ClientError) {
                    let resolution = try await client.v1.cluster.resolveFork { $0.keep = id }
                    Terminal.say("Kept \(id) as version \(resolution.version) of \(fork.record).")
                    RecordPrinter.warn(resolution.json)
                    discarded.append(fork)
                } catch {
                    if case .unknownOutcome = error {
                        Terminal.say("\(fork.record) may have been resolved, so its other values are listed too.")
                        discarded.append(fork)
                    }
                    if error.problem?.code == "approval-needed" {
                        Terminal.say("\(id): \(error)")
                        hasProposed = true
                        continue
                    }
                    guard error.problem?.status == 404 else { throw error }
                    Terminal.say("\(fork.record) is already resolved. Its history shows which value was kept.")
                }
            }
            if hasProposed { throw ExitStatus.refused.code }
        }
    }

    private func choices(in forks: [Model<API.Fork>]) throws -> [(fork: Model<API.Fork>, id: String)] {
        let places = Dictionary(forks.enumerated().flatMap { place, fork in fork.values.map { ($0.id, place) } }) {
            first,
            _ in first
        }
        var chosen: Set<Int> = []
        return try ids.map { $0.lowercased() }.map { id in
            guard let place = places[id] else {
                throw UsageProblem("No forked record has a value with the ID \(id). See `e164 cluster fork list`.")
            }
            guard chosen.insert(place).inserted else {
                throw UsageProblem("Name only one value of \(forks[place].record).")
            }
            return (forks[place], id)
        }
    }
}

extension RegistryClient {
    fileprivate func forks() async throws -> [Model<API.Fork>] {
        var forks: [Model<API.Fork>] = []
        for try await fork in v1.cluster.forks.items({ $0.limit = 1_000 }) { forks.append(fork) }
        return forks
    }
}

extension Model<API.ForkValue> {
    fileprivate var differences: String {
        self.fields.map { "\($0.name): \($0.value ?? "none")" }.joined(separator: "; ")
    }
}

extension [Model<API.Fork>] {
    /// Prints one row for each value.
    fileprivate func write(_ output: OutputOptions) {
        if output.quiet {
            for fork in self { for value in fork.values { StandardOutput.write(line: value.id) } }
            return
        }
        let rows = flatMap { fork in
            fork.values.map { value -> [String] in
                [
                    fork.record, value.id, value.isCurrent ? "yes" : "no", "\(value.version)",
                    value.time?.description ?? "", value[text: \.operation] ?? "", value.actor ?? "", value.differences,
                ]
            }
        }
        PrintedRows(
            columns: ["record", "id", "current", "version", "time", "operation", "actor", "fields"],
            rows: rows
        )
        .write(as: output.format, json: .array(map(\.json)))
    }
}

extension Model<API.Cluster> {
    /// What a node that lost data, or runs twice, has left for an administrator to do.
    var forkWarnings: [(text: String, advice: String)] {
        let clones = self.members.compactMap { member in
            member.clone.map {
                (
                    text: "a clone of node \(member.id) has run at \($0) in the last minute",
                    advice: "Stop that process now, and delete its data directory."
                )
            }
        }
        guard let count = self.forks, count > 0 else { return clones }
        let text = "\(ProgressText.grouped(count)) \(count == 1 ? "record has" : "records have") forked"
        return clones + [(text, "Pick the values to keep: e164 cluster fork list")]
    }
}
