import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/numbers/{number}/contact`: manages a subscriber's alternate email address and phone number.
struct ContactController: Controller {
    let registry: Registry
    let configuration: APIConfiguration

    private typealias Contacts = Reply<API.Contacts>

    var handlers: [Handler] {
        let api = API.v1.contacts
        return [
            Handler(api.show, show), Handler(api.create, create), Handler(api.verify, verify),
            Handler(api.remove, remove),
        ]
    }

    private func show(_ call: APIRequest) async throws -> Contacts {
        Reply(try await accounts.contacts(of: try call.number(), caller: try call.identifiedCaller()), model)
    }

    private func create(_ call: APIRequest, _ body: Model<API.ContactDraft>) async throws -> Reply<API.ContactClaim> {
        let (number, command) = (try call.number(), try call.command())
        let issued = try await accounts.setContact(
            of: number,
            to: try body.address(configuration),
            command,
            from: call.origin
        )
        return Reply(isReplay: issued.isReplay) { $0.expiresAt = issued.expiresAt }
    }

    private func verify(_ call: APIRequest, _ body: Model<API.ContactCode>) async throws -> Contacts {
        let (number, caller) = (try call.number(), try call.identifiedCaller())
        // A verification does not use the request's idempotency key, so an error must not suggest a retry with that key.
        let entry = try await withoutRequestID {
            try await accounts.verifyContact(of: number, code: body.code, by: caller, from: call.origin)
        }
        return Reply(entry, model)
    }

    private func remove(_ call: APIRequest) async throws -> Contacts {
        let (number, command) = (try call.number(), try call.command())
        guard let kind = ContactKind(rawValue: try call.parameter("kind")) else {
            throw Problem(.noSuchResource, "The contact kind must be mail or telephone.")
        }
        return Reply(try await accounts.removeContact(kind, of: number, command), model)
    }

    private func model(_ entry: Versioned<SubscriberContacts>) -> Model<API.Contacts> {
        Model {
            $0.mail = entry.record.mail.map { model($0.address, verifiedAt: $0.verifiedAt) }
            $0.telephone = entry.record.telephone.map { model($0.address, verifiedAt: $0.verifiedAt) }
            $0.pending = entry.record.claim.map { model($0.address, expiresAt: $0.code.expiresAt) }
        }
    }

    private func model(
        _ address: ContactAddress,
        verifiedAt: Timestamp? = nil,
        expiresAt: Timestamp? = nil
    ) -> Model<API.SubscriberContact> {
        let (text, channel) =
            switch address {
            case .mail(let mail): (mail.text, "mail")
            case .sms(let number): (number.description, "sms")
            case .voice(let number): (number.description, "voice")
            }
        return Model {
            $0.address = text
            $0.channel = channel
            $0.verifiedAt = verifiedAt
            $0.expiresAt = expiresAt
        }
    }
}

extension Model<API.ContactDraft> {
    /// Parses the address: either `mail`, or `telephone` with an optional `channel`.
    func address(_ configuration: APIConfiguration) throws(Problem) -> ContactAddress {
        switch (self.mail, self.telephone) {
        case (let mail?, nil):
            guard self.channel == nil else { throw .field("channel", "is only allowed with telephone") }
            return .mail(mail)
        case (nil, let telephone?):
            let number = try configuration.number(telephone)
            return self.channel == .voice ? .voice(number) : .sms(number)
        default:
            throw .field("mail", "is required unless telephone is given")
        }
    }
}
