import Foundation
import Numbering
import Replication
import TestTiers
import Testing

/// Combines the operations that change who has a number, and checks `Invariant` after each of them.
///
/// docs/internals/TESTING.md explains the steps and how to run a part.
@Suite("Ownership operations in combination")
struct OwnershipTests {
    private static let environment = ProcessInfo.processInfo.environment
    private static let depth = environment["E164_TEST_DEPTH"].flatMap { Int($0) } ?? (Budget.isDeep ? 3 : 2)
    private static let sequences =
        environment["E164_TEST_SEQUENCE"]?.split(separator: ",").map(String.init) ?? pastFailures
    /// The shortest form of each walk that has ever failed. A seed leads elsewhere when an operation is added.
    private static let pastFailures = [
        "port customer subscriber contact erasure",
        "subscriber routedRequest@lagging erasure@with:wait:44",
        "sealed: customer routedOrder retention@hurried",
        "failedPort@dies1 contact@with:wait:15",
        "merger@hurried buyout@lagging",
        "order@dies3 merger",
        "partialMerger@dies1 restMerger@lagging",
        "partialMerger@dies5 erasure@with:request:50 partialMerger@lagging port reversal",
        "port@hurried reversal@dies1 port@hurried reversal",
        "release@hurried erasure@lagging",
        "rivalMerger@hurried merger@lagging",
        "routedOrder wait@lagging subscriber@hurried retention@with:reversal:99",
        "routedPort contact@lagging customer@lagging erasure policy@with:reversal:94",
        "routedPort partialMerger@lagging customerLeaves@lagging retention",
        "routedPort@lagging order@hurried rivalMerger@hurried merger allocate@lagging",
        "partialMerger@hurried port@hurried order reversal",
        "order@lagging buyout@dies2 rivalMerger@dies8 retention routedPort reversal",
        "routedOrder merger wait@hurried buyout",
        "sealed: port partialMerger@dies5 wait@hurried buyout",
        "routedPort@hurried contact@with:rivalMerger:58 partialMerger retention@hurried",
        "openOrder@hurried wait routedOrder@lagging erasure@with:hold:39",
        "order@dies2 buyout@lagging partialMerger",
        "partialMerger openOrder@dies2 restMerger@lagging",
        "port order@dies2 reversal",
        "GB: release request retention",
        "release@hurried erasure@hurried",
        "subscriber routedOrder retention@dies3 wait",
        "subscriber@lagging routedOrder@hurried contact@lagging",
        "routedOrder@dies2 rivalMerger@lagging",
        "port@hurried subscriber@with:subscriber:2",
        "buyout port@with:offerBack:56 merger@with:offerBack:11 routedPort@lagging order@lagging merger askBack@with:customerLeaves:1 retention",
        "order retention@dies2 buyout@lagging routedPort failedPort resubmit@hurried reversal@hurried",
        "merger routedOrder@dies3 buyout@dies8 retention@with:buyout:66",
        "port@hurried reversal@hurried port",
        "routedPort reversal@dies3 retention",
        "order reversal@dies3 release@dies1 retention",
        "port order@hurried reversal reversal@lagging",
        "port order@dies5 reversal offerBack",
        "routedOrder@dies1 allocate rivalMerger@lagging",
        "routedRequest partialMerger port@with:wait:12",
        "partialMerger@hurried routedPort@lagging retention",
        "routedOrder@hurried quarantine@hurried release",
        "openOrder@hurried buyout@dies5 subscriber",
        "order@dies5 rivalMerger routedPort reversal retention",
        "partialMerger@dies8 failedPort@hurried resubmit",
        "rivalMerger@dies2 retention@dies5 customer@hurried order",
        "subscriber@with:port:2 reversal",
        "port customerLeaves@with:reversal:74 port@hurried openOrder@hurried contact@with:customer:59",
        "port merger@dies3 reversal@with:routedPort:83 reversal@lagging",
        "order askBack partialMerger reversal@with:partialMerger:26 routedOrder@with:buyout:78 askBack",
        "order port reversal@lagging order@hurried customerLeaves@with:partialMerger:38 stop@with:contact:69 reversal@dies8",
        "GB: release routedPort reversal",
        "GB: release routedPort reversal retention@hurried",
        "GB: release routedPort retention@hurried",
    ]

    /// The operations that a test starts with: all of them, or those in `E164_TEST_FIRST`.
    private static func first(of operations: [OwnershipOperation]) -> [OwnershipOperation] {
        guard let chosen = environment["E164_TEST_FIRST"]?.split(separator: " ") else { return operations }
        return operations.filter { chosen.contains($0.rawValue[...]) }
    }

    @Test("Every ordered pair and triple of operations", arguments: first(of: OwnershipOperation.main))
    func triples(first: OwnershipOperation) async throws {
        var explorer = Explorer()
        if let situation = try await explorer.take(Step(first), from: Situation.start) {
            try await explorer.explore(OwnershipOperation.main, from: situation, depth: Self.depth - 1)
        }
        explorer.report()
    }

    @Test(
        "Every operation on a node that has missed the one before",
        .deep,
        arguments: first(of: OwnershipOperation.allCases)
    )
    func lagging(first: OwnershipOperation) async throws {
        var explorer = Explorer()
        for start in try await starts() {
            guard let situation = try await explorer.take(Step(first), from: start) else { continue }
            for second in OwnershipOperation.allCases {
                try await explorer.take(Step(second, .lagging), from: situation)
            }
        }
        explorer.report()
    }

    @Test(
        "Every operation before the background work of the one before",
        .deep,
        arguments: first(of: OwnershipOperation.allCases)
    )
    func hurried(first: OwnershipOperation) async throws {
        var explorer = Explorer()
        for start in try await starts() {
            guard let situation = try await explorer.take(Step(first, .hurried), from: start) else { continue }
            try await explorer.explore(OwnershipOperation.allCases, from: situation, depth: 1)
        }
        explorer.report()
    }

    @Test("Every two operations at once on two nodes", .deep, arguments: first(of: OwnershipOperation.allCases))
    func races(first: OwnershipOperation) async throws {
        guard !first.takesHours else { return }
        var explorer = Explorer()
        for start in try await starts() {
            for (index, second) in OwnershipOperation.allCases.drop(while: { $0 != first }).enumerated()
            where !second.takesHours {
                for seed in [0] + (0..<Budget.effort).map({ Budget.firstSeed + $0 * 100 + UInt64(index) + 1 }) {
                    try await explorer.take(Step(first, .with(second, seed: seed)), from: start)
                }
            }
        }
        explorer.report()
    }

    @Test(
        "A node dies after each write of a job",
        .deep,
        arguments: [
            ("", .merger), ("", .partialMerger), ("openOrder", .merger), ("openOrder", .rivalMerger), ("", .openOrder),
            ("routedOrder", .rivalMerger), ("port", .rivalMerger), ("port", .reversal),
            ("order", .reversal), ("order customer", .erasure),
        ] as [(String, OwnershipOperation)]
    )
    func deaths(before: String, job: OwnershipOperation) async throws {
        guard !Self.first(of: [job]).isEmpty else { return }
        var explorer = Explorer()
        let start = try await explorer.follow(Step.sequence(before))
        var writes = 1
        while let situation = try await explorer.take(Step(job, .dies(afterWrites: writes)), from: start) {
            try await explorer.finish(situation)
            let meanwhile: [OwnershipOperation] = [
                .port, .reversal, .customer, .rename, .release, .erasure, .rivalMerger, .stop, .wait,
            ]
            try await explorer.explore(meanwhile, from: situation, depth: 1)
            writes += 1
        }
        #expect(writes > 2, "The job has no middle to die in.")
        explorer.report()
    }

    @Test("Random walks with lagging nodes, races and deaths", arguments: [false, true])
    func walks(isBritish: Bool) async throws {
        try await Cast.$isBritish.withValue(isBritish) { try await walk() }
    }

    @Test("Random walks among companies with keys, in which a node without any does the background work")
    func sealedWalks() async throws {
        try await Cast.$isSealed.withValue(true) { try await walk() }
    }

    @Test(
        "Sealing changes no outcome",
        arguments: [
            "request merger wait", "port rivalMerger reversal", "order customer erasure",
            "customer release retention wait",
            "request wait customer", "port customer reversal", "partialMerger rename restMerger",
            "openOrder rivalMerger wait",
            "failedPort merger resubmit",
        ].prefix(Budget.isDeep ? .max : 4)
    )
    func sealed(sequence: String) async throws {
        var outcomes: [[String?]] = []
        for isSealed in [false, true] {
            try await Cast.$isSealed.withValue(isSealed) {
                var explorer = Explorer()
                let end = try await explorer.follow(Step.sequence(sequence))
                explorer.report()
                let record = try #require(end.ledger.record)
                let values = [
                    record.ocn?.description, "\(record.state)", record.notes, record.reference,
                    record.port?.details.name,
                ]
                let names: [String] =
                    record.tags + end.ledger.customers.values.map { "\($0.id.ocn) \($0.name)" }.sorted()
                outcomes.append(values + ["\(names)", "\(end.steps)"])
            }
        }
        #expect(outcomes[0] == outcomes[1])
    }

    @Test(
        "Every pair of operations after private values were handed over",
        .deep,
        arguments: ["request merger", "port rivalMerger reversal"]
    )
    func afterHandover(sequence: String) async throws {
        try await Cast.$isSealed.withValue(true) {
            var explorer = Explorer()
            let start = try await explorer.follow(Step.sequence(sequence))
            #expect(start.ledger.record?.provenance.isResealed == true)
            try await explorer.explore(OwnershipOperation.main, from: start, depth: Self.depth - 1)
            explorer.report()
        }
    }

    private func walk() async throws {
        var explorer = Explorer()
        for seed in Budget.seeds(brief: 2, deep: 80) {
            var random = SplitMix64(seed: SplitMix64.mixed(seed))
            func pick<Element>(_ all: [Element]) -> Element { all[Int(random.next() % UInt64(all.count))] }
            // Little can happen to a number that is out of service, so ports and reversals are more frequent.
            let operations = OwnershipOperation.allCases + [.port, .port, .order, .reversal, .reversal, .customer]
            var situation = try await Situation.start
            for _ in 0..<16 {
                let (operation, other) = (pick(operations), pick(operations))
                let race: Step.Trouble? =
                    operation.takesHours || other.takesHours ? nil : .with(other, seed: pick(Array(0..<100)))
                let death = Step.Trouble.dies(afterWrites: pick([1, 2, 3, 5, 8]))
                // Where each carrier has one node, no request can go to a lagging or a second one.
                let troubles: [Step.Trouble?] = Cast.isSealed ? [.hurried, death] : [.lagging, .hurried, death, race]
                let step = Step(operation, pick([nil, nil, nil, nil] + troubles))
                situation = try await explorer.take(step, from: situation) ?? situation
            }
            try await explorer.finish(situation)
        }
        try await explorer.shorten()
        explorer.report()
    }

    @Test("The sequences in E164_TEST_SEQUENCE, or else those that once failed")
    func chosenSequence() async throws {
        for text in Self.sequences {
            try await Cast.$isBritish.withValue(text.hasPrefix("GB:")) {
                try await Cast.$isSealed.withValue(text.hasPrefix("sealed:")) {
                    var explorer = Explorer()
                    try await explorer.finish(
                        explorer.follow(Step.sequence(String(text.trimmingPrefix(/GB:|sealed:/))))
                    )
                    explorer.report()
                }
            }
        }
    }

    /// The situations in which two operations meet: before and after a port. Reversals need the port.
    private func starts() async throws -> [Situation] {
        var explorer = Explorer()
        return [try await Situation.start, try await explorer.follow([Step(.port)])]
    }
}
