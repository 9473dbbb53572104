import Formats
import Numbering
import RegistryContract

/// A subscriber's backup email address and phone number.
@available(*, deprecated, message: "Use the typed methods under `client.v1`.")
extension RegistryClient {
    /// The contacts of a number's subscriber.
    public func contacts(_ number: String) async throws(ClientError) -> JSONValue {
        try await value(v1.contacts.show.request(number))
    }

    /// Sets a subscriber's email contact and sends a code to that address. Pass the code to `verifyContact`.
    public func setContact(_ number: String, mail: String, id: RequestID? = nil) async throws(ClientError) -> JSONValue
    {
        try await value(v1.contacts.create.request(number, id: id) { $0 = Model(mail: mail) })
    }

    /// Sets a subscriber's phone contact and sends it a code by SMS, or by voice call if `isVoice` is set.
    public func setContact(
        _ number: String,
        telephone: String,
        isVoice: Bool,
        id: RequestID? = nil
    ) async throws(ClientError) -> JSONValue {
        try await value(
            v1.contacts.create.request(number, id: id) { $0 = Model(telephone: telephone, isVoice: isVoice) }
        )
    }

    /// Verifies a contact with the code that was sent to it.
    public func verifyContact(_ number: String, code: String) async throws(ClientError) -> JSONValue {
        try await value(v1.contacts.verify.request(number) { $0.code = code })
    }

    /// Removes a contact. `kind` is `mail` or `telephone`.
    public func removeContact(_ number: String, kind: String, id: RequestID? = nil) async throws(ClientError)
        -> JSONValue
    {
        try await value(v1.contacts.remove.request((number, kind), id: id))
    }
}
