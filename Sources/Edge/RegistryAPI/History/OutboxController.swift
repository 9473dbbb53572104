import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/messages` reports the delivery status of email, SMS and voice messages and the health of their providers.
/// `/v1/outbox` lists the messages that a trial node stored instead of sending.
struct OutboxController: Controller {
    let registry: Registry
    let configuration: APIConfiguration

    var handlers: [Handler] {
        let api = API.v1.messages
        return [
            Handler(api.outbox, outbox), Handler(api.list, list), Handler(api.services, services),
            Handler(api.test, test),
        ]
    }

    private static func found<Value>(_ steps: () async throws -> Value) async throws -> Value {
        let detail = "This node does not send messages, because its node.yaml has no 'messages' section."
        return try await rewording(.rejected(.notFound), as: Problem(.noSuchResource, detail), steps)
    }

    private func services(_ call: APIRequest) async throws -> Reply<API.MessageServices> {
        let services = try await Self.found { try await messages.services(for: try call.identifiedCaller()) }
        return Reply {
            $0.items = services.map(Self.model)
            $0.asOf = records.now
        }
    }

    private func test(_ call: APIRequest, _ body: Model<API.ContactDraft>) async throws -> Reply<API.Message> {
        let (address, caller) = (try body.address(configuration), try call.identifiedCaller())
        let message = try await withoutRequestID {
            try await Self.found { try await messages.test(address, for: caller) }
        }
        return Reply(Self.model(message))
    }

    private func list(_ call: APIRequest, _ query: Model<API.PageQuery>) async throws -> Reply<API.Page<API.Message>> {
        let states = try await Self.found { try await messages.list(for: try call.identifiedCaller()) }
        return Reply(newestFirst: states, by: { ($0.queuedAt, $0.id) }, query, asOf: records.now, item: Self.model)
    }

    private func outbox(_ call: APIRequest, _ query: Model<API.MessageQuery>) async throws -> Reply<API.Outbox> {
        let entries = try messages.outbox(for: try call.identifiedCaller())
        return Reply {
            $0.items = entries.prefix(query.limit).map(Self.model)
            $0.asOf = records.now
        }
    }

    // MARK: - Models

    private static func model(_ message: MessageState) -> Model<API.Message> {
        Model {
            $0.id = message.id
            $0.event = message.event
            $0.channel = message.channel
            $0.node = Int(message.owner)
            $0.state = message.state
            $0.attempts = message.attempts
            $0.queuedAt = message.queuedAt
            $0.time = message.time
            $0.problem = message.problem
        }
    }

    private static func model(_ service: MessageServiceState) -> Model<API.MessageService> {
        Model {
            $0.name = service.name
            $0.channel = service.channel
            $0.state = service.state
            $0.sent = service.sentCount
            $0.refused = service.refusedCount
            $0.failed = service.failedCount
            $0.lastSentAt = service.lastSentAt
            $0.problem = service.problem
            $0.problemSince = service.problemSince
        }
    }

    private static func model(_ entry: DevelopmentOutbox.Entry) -> Model<API.OutboxMessage> {
        Model {
            $0.time = entry.time
            switch entry.recipient {
            case .mail(let mail, let name):
                $0.mail = mail.text
                $0.name = name
            case .telephone(let number), .sms(let number), .voice(let number): $0.telephone = number
            }
            switch entry.content {
            case .event(let event): describe(event, in: &$0)
            case .notice(let name):
                $0.event = name
                $0.text = entry.rendering?.text
            }
        }
    }

    /// Describes an event, using the event names that are specific to the outbox.
    private static func describe(_ event: NotificationEvent, in message: inout Model<API.OutboxMessage>) {
        switch event {
        case .invitation(_, let inviter, _, _):
            message.event = "invitation"
            message.by = inviter
        case .passwordReset: message.event = "passwordReset"
        case .accessCode: message.event = "contactCode"
        case .passwordChanged: message.event = "passwordChanged"
        case .wrongPasswords(let until):
            message.event = "lockedOut"
            message.until = until
        default: message.event = event.name
        }
        message.code = event.code
        message.expiresAt = event.expires
    }
}
