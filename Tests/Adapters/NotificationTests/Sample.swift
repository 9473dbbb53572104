import Notification
import Numbering
import Synchronization

enum Sample {
    static let noon = Timestamp(millisecondsSinceEpoch: 1_769_860_800_000)

    static func number(_ digits: String) -> TelephoneNumber {
        guard let number = TelephoneNumber(digits: digits) else {
            preconditionFailure("\(digits) is not a valid number")
        }
        return number
    }

    private static func ocn(_ text: String) -> OCN {
        guard let ocn = OCN(text) else { preconditionFailure("\(text) is not a valid OCN") }
        return ocn
    }

    static func seconds(_ count: Int64) -> Timestamp { noon.adding(milliseconds: count * 1000) }

    static func message(_ cause: String, isSecret: Bool = false, to address: String = "jane@example.net") -> Message {
        let event: NotificationEvent =
            isSecret
            ? .accessCode(code: "7Q4M-K2XD", expires: seconds(600))
            : port(.completed, to: "Telnyx LLC")
        return MessageWriter().message(event, cause: cause, to: .mail(address))
    }

    static func port(_ kind: PortNotice.Kind, to gaining: String) -> NotificationEvent {
        .port(kind, PortSubject(first: number("12125550123"), gaining: gaining, losing: "Verizon"))
    }

    /// One event of each kind, with `text` in every free-text value.
    static func events(_ text: String) -> [NotificationEvent] {
        let number = number("12125550123")
        var single = PortSubject(first: number, gaining: text, losing: text)
        single.due = text
        var order = single
        (order.count, order.reference, order.isInNumber) = (300, text, false)
        let reversals: [NotificationEvent] = PortReversalNotice.Kind.allCases.map {
            .portReversal(.init(kind: $0, carriers: [], reason: text), order)
        }
        let steps: [PortNotice.Kind] = [
            .requested(hasPIN: false), .requested(hasPIN: true), .approved, .moved, .dateProposed, .dateKept,
            .remark(by: .gaining), .corrected, .stopped(reason: text, isCanceled: false),
            .stopped(reason: text, isCanceled: true), .disputed(reason: text), .completed,
        ]
        let ports: [NotificationEvent] = steps.flatMap { [.port($0, single), .port($0, order)] }
        return reversals + ports + [
            .invitation(role: .carrier, inviter: text, code: text, expires: noon),
            .addressInUse(carrier: text), .passwordReset(code: text, expires: noon),
            .accessCode(code: text, expires: noon), .passwordChanged, .wrongPasswords(until: noon),
            .pinChanged(number: number, isSet: true),
            .pinChanged(number: number, isSet: false),
            .contactChanged(number: number, isSet: true), .contactChanged(number: number, isSet: false),
            .wrongPINs(number: number, until: noon), .portLockChanged(number: number, isLocked: true),
            .portLockChanged(number: number, isLocked: false), .released(number: number, until: noon), .test,
            .certificateEnding(ocn: ocn("9104"), ends: noon), .subscriberPasswordReset(number: number),
            .mergerCompleted(source: text, target: text, moved: text), .mergerStopped(source: text, target: text),
        ]
    }
}

/// A clock that tests advance manually.
final class TestClock: MessageClock {
    private let time = Mutex(Sample.noon)
    private let waitCount = Mutex(0)

    /// The number of calls to `wait`.
    var waits: Int { waitCount.withLock { $0 } }

    var now: Timestamp { time.withLock { $0 } }

    func advance(seconds: Int64) {
        time.withLock { $0 = $0.adding(milliseconds: seconds * 1000) }
    }

    func wait(until time: Timestamp) async {
        waitCount.withLock { $0 += 1 }
        while now < time, !Task.isCancelled { await Task.yield() }
    }
}

/// An in-memory store that can be made to fail.
final class TestStore: MessageStore {
    struct Broken: Error {}

    private let state = Mutex((entries: [MessageID: QueuedMessage](), isBroken: false))

    var entries: [QueuedMessage] { state.withLock { Array($0.entries.values) } }

    func setBroken(_ isBroken: Bool) { state.withLock { $0.isBroken = isBroken } }

    func keep(_ writes: [MessageQueue.Write]) async throws {
        try state.withLock { state in
            guard !state.isBroken else { throw Broken() }
            for write in writes {
                switch write {
                case .put(let entry): state.entries[entry.message.id] = entry
                case .remove(let id): state.entries[id] = nil
                }
            }
        }
    }
}

/// A provider that returns a preset result.
final class TestProvider: MessageProvider {
    private let state: Mutex<(sent: [Message], answer: Delivery)>

    init(_ answer: Delivery = .accepted(reference: "r")) {
        state = Mutex((sent: [], answer: answer))
    }

    var sent: [Message] { state.withLock { $0.sent } }

    func setAnswer(_ answer: Delivery) { state.withLock { $0.answer = answer } }

    func send(_ message: Message) async -> Delivery {
        state.withLock { state in
            state.sent.append(message)
            return state.answer
        }
    }
}
