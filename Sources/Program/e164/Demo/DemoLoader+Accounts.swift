import Commands
import Formats
import Numbering
import RegistryClient
import RegistryContract
import Server

/// The demo's users.
extension DemoLoader {
    private enum LogInName {
        /// An email address.
        case account(String)
        case number(String)
    }

    /// Creates a persona's account or number, invites its user and sets its password through the normal flow.
    ///
    /// `customer` is the ID of the customer that a persona in that role works for.
    func makeAccount(_ persona: PersonaFile.Persona, customer: String? = nil) async throws {
        guard let role = Role(rawValue: persona.role), role != .subscriber else {
            try await DemoLoader.unlessDone {
                _ = try await client.v1.numbers.allocate(persona.login) { $0[text: \.ocn] = persona.ocn }
            }
            return try await setPassword(persona.password, of: .number(persona.login))
        }
        let name =
            switch role {
            case .carrier: "\(persona.label) number administrator"
            case .customer: "Office manager"
            default: persona.label
            }
        try await DemoLoader.unlessDone {
            _ = try await client.v1.accounts.create {
                $0[text: \.mail] = persona.login
                $0.fields.name = name
                $0.fields.role = role
                if role == .customer {
                    $0.fields[text: \.customer] = customer
                } else if let ocn = persona.ocn {
                    $0.fields[text: \.ocn] = ocn
                }
            }
        }
        try await setPassword(persona.password, of: .account(persona.login))
    }

    /// Sets a password by invitation. A demo delivers no messages, so the response contains the code.
    private func setPassword(_ password: String, of name: LogInName, attempt: Int = 1) async throws {
        let invitation =
            switch name {
            case .account(let mail): try await client.v1.accounts.invite(mail)
            case .number(let number): try await client.v1.accounts.inviteSubscriber(number)
            }
        guard let code = invitation.code else {
            do {
                // The code is withheld for an account that has a password, which an interrupted run may have set.
                return try await checkPassword(password, of: name)
            } catch {
                // The response to a retried request has no code either, but a new invitation does.
                guard attempt < DemoLoader.secretAttempts else { throw error }
                return try await setPassword(password, of: name, attempt: attempt + 1)
            }
        }
        do throws(ClientError) {
            let reset = Model<API.PasswordReset> {
                $0.code = code
                $0.password = password
            }
            switch name {
            case .account(let mail): _ = try await client.v1.accounts.reset(mail) { $0 = reset }
            case .number(let number): _ = try await client.v1.accounts.resetSubscriber(number) { $0.reset = reset }
            }
        } catch {
            // An earlier attempt may have used the code even though its response timed out. In that case the password
            // is already set.
            guard case .unknownOutcome = error else { throw error }
            try await checkPassword(password, of: name)
        }
    }

    private func checkPassword(_ password: String, of name: LogInName) async throws {
        _ = try await client.v1.sessions.logIn {
            switch name {
            case .account(let mail): $0[text: \.mail] = mail
            case .number(let number): $0.number = number
            }
            $0.password = password
        }
    }

    /// The refusals that mean that an interrupted run already did the work.
    private static let repeats: [ProblemCode] = [
        // Creating an account, and allocating or reserving a number
        .exists, .taken, .reserved,
        // Releasing or suspending a number
        .aging, .notAssigned, .state,
        // Requesting, approving or handing over a port
        .portPending, .portState, .notHolder,
    ]

    /// Runs `make`, and ignores the refusals of a repeated run and those in `others`.
    static func unlessDone(or others: [ProblemCode] = [], _ make: () async throws -> Void) async throws {
        do {
            try await make()
        } catch let error as ClientError {
            guard let problem = error.problem, let code = ProblemCode(rawValue: problem.code) else { throw error }
            // A port that has completed since the interrupted run is refused as a port to the number's own carrier.
            let isPorted = code == .field && problem.detail?.hasSuffix("already has this number") == true
            guard isPorted || repeats.contains(code) || others.contains(code) else { throw error }
        }
    }
}
