import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/ocns/{ocn}/identity-provider`: configures single sign-on for a carrier's staff.
struct IdentityProviderController: Controller {
    let registry: Registry
    let configuration: APIConfiguration

    var handlers: [Handler] {
        let api = API.v1.identityProviders
        return [
            Handler(api.show, show), Handler(api.update, update), Handler(api.remove, remove), Handler(api.test, test),
            Handler(api.history, history),
        ]
    }

    private func show(_ call: APIRequest) throws -> Reply<API.IdentityProvider> {
        let ocn = try call.parameter("ocn", as: .ocn)
        return Reply(try identityProviders.show(ocn, visibleTo: try call.identifiedCaller()), model)
    }

    private func update(
        _ call: APIRequest,
        _ body: Model<API.IdentityProviderChange>
    ) async throws -> Reply<API.IdentityProvider> {
        var draft = IdentityProviderDraft()
        draft.issuer = body.issuer
        draft.clientID = body.clientID
        draft.clientSecret = body.clientSecret.map(\.value)
        draft.mailDomains = body.mailDomains
        draft.isRequired = body.isRequired
        draft.acceptsUnverifiedEmail = body.acceptsUnverifiedEmail
        let ocn = try call.parameter("ocn", as: .ocn)
        return Reply(try await identityProviders.put(ocn, draft, try call.command()), model)
    }

    private func remove(_ call: APIRequest) async throws -> Reply<API.IdentityProvider> {
        let ocn = try call.parameter("ocn", as: .ocn)
        return Reply(try await identityProviders.remove(ocn, try call.command()), model)
    }

    private func test(_ call: APIRequest) async throws -> Reply<API.IdentityProviderTest> {
        let problem = try await withoutRequestID {
            try await identityProviders.test(
                try call.parameter("ocn", as: .ocn),
                returnAddress: configuration.providerReturnAddresses.first ?? ProviderRoundTrip.returnPath,
                caller: try call.identifiedCaller()
            )
        }
        return Reply { $0.problem = problem?.sentence }
    }

    private func history(_ call: APIRequest, _ query: Model<API.HistoryQuery>) async throws -> Reply<API.History> {
        let ocn = try call.parameter("ocn", as: .ocn)
        let history = try await identityProviders.history(of: ocn, query.window, caller: try call.identifiedCaller())
        return Reply(history, query) { $0.ocn = ocn.description }
    }

    private func model(_ entry: Versioned<IdentityProviderRecord>) -> Model<API.IdentityProvider> {
        let record = entry.record
        return Model {
            $0.ocn = record.ocn
            $0.issuer = record.issuer
            $0.clientID = record.clientID.isEmpty ? nil : record.clientID
            $0.hasClientSecret = record.clientSecret != nil
            $0.mailDomains = record.mailDomains
            $0.isRequired = record.isRequired
            $0.acceptsUnverifiedEmail = record.acceptsUnverifiedEmail
            $0.redirectURIs = configuration.providerReturnAddresses
            $0.version = entry.version
            $0.updatedAt = record.updatedAt
        }
    }
}
