import Formats
import HTTPTypes
import Hummingbird
import Numbering
import Registry

/// The password of a number's subscriber: `/v1/numbers/{number}/invite` and `/reset`.
struct SubscriberController: Sendable {
    let accounts: Accounts

    var routes: [Route] {
        [
            Route(
                .post,
                "/v1/numbers/{number}/invite",
                .apiKey,
                "Send the number's subscriber a code to set a password with",
                APIOperation(
                    body: .json("Nothing", isRequired: false),
                    answers: [.json("IssuedCode", .created)],
                    problems: ProblemSets.code + [.number, .notAssigned, .notHolder, .state]
                ),
                handle: invite
            ),
            Route(
                .post,
                "/v1/numbers/{number}/reset",
                .unchecked,
                "Ask for a code in place of a subscriber's forgotten password, or set a password with the code",
                APIOperation(
                    body: .json("SubscriberReset", isRequired: false),
                    answers: [.json("Told"), .json("Told", .accepted)],
                    problems: ProblemSets.code + ProblemSets.open + [.number]
                ),
                handle: reset
            ),
        ]
    }

    private func invite(_ call: APIRequest) async throws(Problem) -> Response {
        let command = try call.command()
        try await call.bodyObject().finish()
        return try .issued(await accounts.inviteSubscriber(of: try call.number(), command), command)
    }

    private func reset(_ call: APIRequest) async throws(Problem) -> Response {
        try await call.resetPassword(of: .number(try call.number()), hasContacts: true, by: accounts)
    }
}
