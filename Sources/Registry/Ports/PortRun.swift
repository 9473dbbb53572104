import Numbering
import Replication
import Wire

/// Carries out the single ports of one request together: it reads the numbers, compares their PINs, and writes them.
///
/// A port needs another round only if its number changed in between, or if wrong PINs held its comparison back.
struct PortRun {
    typealias Outcome = Answer<Versioned<NumberRecord>>

    /// One number's port, and how far it has come.
    struct Attempt: Sendable {
        var port: RequestPort
        let pin: PINText?
        fileprivate var stored: NumberRecord?
        fileprivate var isCompared = false
        /// How often the record has turned out to differ from the one that was read.
        fileprivate var misses = 0
        fileprivate var outcome: Outcome?

        init(_ port: RequestPort, pin: PINText?) { (self.port, self.pin) = (port, pin) }

        fileprivate var isReady: Bool { pin == nil || port.proof != nil }
        fileprivate var isMismatch: Bool { isCompared && port.proof?.isCorrect == false }
        /// A correct PIN that is refused counts too, or the carrier's count would reveal it.
        fileprivate var counts: Bool {
            isCompared && outcome?.isWrongPIN == true || isMismatch && outcome?.isUnknown == true
        }
    }

    private static let missLimit = 3
    /// How many PINs are compared at once. The hasher's queue must keep room for other requests.
    private static let width = 8

    private let ports: Ports
    private let gaining: OCN
    private let request: RegistryRequest
    private var attempts: [Attempt]
    private var limit: WrongPINLimit?
    private var records: Records { ports.records }
    private var open: [Int] { attempts.indices.filter { attempts[$0].outcome == nil } }

    init(_ attempts: [Attempt], to gaining: OCN, limit: WrongPINLimit?, _ ports: Ports, _ request: RegistryRequest) {
        (self.attempts, self.gaining, self.limit) = (attempts, gaining, limit)
        (self.ports, self.request) = (ports, request)
    }

    /// Returns the outcomes in the order of the attempts.
    mutating func finish() async -> [Outcome] {
        let start = ContinuousClock.now
        for index in open {
            attempts[index].outcome = ports.refusal(ofForm: attempts[index].pin).map { .failure(.rejected($0)) }
        }
        while !open.isEmpty {
            await read(open.filter { attempts[$0].pin != nil })
            await compareAll()
            let ready = open.filter { attempts[$0].isReady }
            await write(ready)
            let written = ready.map { attempts[$0] }
            limit?.wrong += written.filter { $0.outcome?.isWrongPIN == true || $0.counts }.compactMap(\.pin)
            let (wrong, taken) = (written.count(where: \.counts), written.count(where: \.isMismatch))
            await ports.allowance.count(wrong: wrong, taken: taken, for: gaining, by: request.caller)
        }
        let outcomes = attempts.compactMap(\.outcome)
        if outcomes.contains(where: \.isWrongPIN) { await ports.secrets.pause(since: start) }
        return outcomes
    }

    // MARK: - Reading

    private mutating func read(_ indices: [Int]) async {
        let reads = await records.outcomes(ofReading: indices.map { RegisterKeys.key(attempts[$0].port.number) })
        for (index, read) in zip(indices, reads) {
            do throws(RequestFailure) {
                attempts[index].begin(with: try Records.record(in: read))
                let key = RegisterKeys.key(attempts[index].port.number)
                if !attempts[index].isReady, records.forks.freezes(key) { throw .rejected(.forked) }
            } catch {
                attempts[index].outcome = .failure(error)
            }
        }
    }

    // MARK: - Comparing

    /// Compares as many PINs as the limits allow. Each mismatch keeps a slot of the carrier's allowance.
    private mutating func compareAll() async {
        refuseBeyondLimit()
        while true {
            let waiting = open.filter { !attempts[$0].isReady }
            let mismatches = open.filter { attempts[$0].isMismatch }.compactMap { attempts[$0].pin }
            let worst = limit.map { WrongPINLimit(wrong: $0.wrong + mismatches) }
            let next = worst?.admitted(waiting) { attempts[$0].pin } ?? waiting
            guard !next.isEmpty else { return }
            do throws(RequestFailure) {
                // Requests that waited while they have slots could wait for each other.
                let count =
                    mismatches.isEmpty
                    ? try await ports.allowance.take(upTo: min(next.count, Self.width), for: gaining)
                    : ports.allowance.takeFree(upTo: min(next.count, Self.width), for: gaining)
                guard count > 0 else { return }
                await compare(Array(next.prefix(count)))
            } catch {
                for index in waiting { attempts[index].outcome = .failure(error) }
            }
        }
    }

    /// Only recorded outcomes may stop a list, because a mere mismatch is a secret.
    private mutating func refuseBeyondLimit() {
        for index in open where !attempts[index].isReady {
            if let pin = attempts[index].pin, let refusal = limit?.refusal(of: pin) {
                attempts[index].outcome = .failure(.rejected(refusal))
            }
        }
    }

    private mutating func compare(_ indices: [Int]) async {
        let compared = await indices.map { attempts[$0] }.concurrentMap { [ports] in await $0.compared(by: ports) }
        for (index, attempt) in zip(indices, compared) { attempts[index] = attempt }
        ports.allowance.release(compared.count { !$0.isMismatch }, for: gaining)
    }

    // MARK: - Writing

    private mutating func write(_ indices: [Int]) async {
        guard !indices.isEmpty else { return }
        for index in indices { attempts[index].port.context.now = records.now }
        let commands = indices.map { attempts[$0].port }.map {
            Command(key: RegisterKeys.key($0.number), decide: $0.decide)
        }
        for (index, answer) in zip(indices, await run(commands)) {
            switch answer {
            case .failure(.rejected(.secretReplaced)):
                attempts[index].misses += 1
                if attempts[index].misses == Self.missLimit {
                    attempts[index].outcome = .failure(.unavailable(.overloaded))
                }
            // This case also covers retries, because a retry returns the version that the original request produced.
            case .success(let entry) where entry.record.provenance.operation == .refusePIN:
                let protection = entry.record.portProtection
                let isLocked = protection.attempts.lockOut(at: records.now) != nil
                attempts[index].outcome = .failure(
                    .rejected(.wrongPIN(attemptsLeft: isLocked ? 0 : protection.attemptsLeft))
                )
            default: attempts[index].outcome = answer
            }
        }
    }

    private func run(_ commands: [Command<NumberRecord>]) async -> [Outcome] {
        guard commands.count > 1 else { return await records.run(oneOrMore: commands) }
        // A batch answers a retry with the current record, which can have another owner by now.
        return await Array(zip(commands, await records.run(commands))).concurrentMap { [records] command, answer in
            answer.value?.isReplay == true ? await Answer.of { try await records.run(command) } : answer
        }
    }
}

extension PortRun.Attempt {
    /// Starts a round. A retry or an obstacle gets the same answer for every PIN, so it needs no comparison.
    fileprivate mutating func begin(with entry: Versioned<NumberRecord>?) {
        (stored, isCompared) = (entry?.record, false)
        // No record has this hash, so a command that gets as far as the PIN asks for a comparison.
        port.proof = .init(comparedHash: [], isCorrect: false)
        if case .refuse(.secretReplaced) = port.decide(current: stored, version: entry?.version ?? 0) {
            port.proof = nil
        }
        // The record alone doesn't show that its port order has ended.
        if misses > 0 { port.proof = nil }
    }

    fileprivate func compared(by ports: Ports) async -> Self {
        guard let pin else { return self }
        var next = self
        let now = ports.records.now
        // A port that has become due may have consumed the PIN.
        let current = stored?.settled(at: now).pin
        do throws(RequestFailure) {
            let usable = current?.isUsable(at: now) == true ? current?.hash : nil
            let isCorrect = try await ports.secrets.hasher.matches(pin: pin, usable)
            (next.port.proof, next.isCompared) = (.init(comparedHash: current?.hash, isCorrect: isCorrect), true)
            next.port.policy = await ports.numbers.customers.protecting([stored], under: port.policy)
        } catch {
            next.outcome = .failure(error)
        }
        return next
    }
}

extension Result where Failure == RequestFailure {
    var isWrongPIN: Bool { if case .wrongPIN? = refusal { true } else { false } }
}
