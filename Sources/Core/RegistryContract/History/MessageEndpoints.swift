import Numbering

/// The endpoints for email, SMS and voice messages.
public struct MessageEndpoints: EndpointGroup {
    public let outbox = Endpoint<Void, API.MessageQuery, API.Outbox>(
        .get, "/v1/outbox", "List the messages that this node stored instead of sending", .servedWhenBehind,
        scope: .needs(.readOutbox)
    )
    public let list = Endpoint<Void, API.PageQuery, API.Page<API.Message>>(
        .get, "/v1/messages", "List messages and their delivery status", problems: [.noSuchResource],
        scope: .needs(.readOutbox)
    )
    public let services = Endpoint<Void, API.NoQuery, API.MessageServices>(
        .get, "/v1/messages/services", "Show the status of this node's message providers", .servedWhenBehind,
        problems: [.noSuchResource],
        scope: .needs(.readOutbox)
    )
    public let test = Endpoint<Void, API.ContactDraft, API.Message>(
        .post, "/v1/messages/test", "Send a test message and return the result",
        problems: [.noSuchResource, .number, .field], scope: .needs(.readOutbox)
    )
}
