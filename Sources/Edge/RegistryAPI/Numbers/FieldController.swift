import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// Lists and defines custom fields.
struct FieldController: Controller {
    let registry: Registry

    private var fields: CustomFields { records.customFields }

    var handlers: [Handler] {
        let api = API.v1.fields
        return [
            Handler(api.list, list), Handler(api.create, create), Handler(api.update, update),
            Handler(api.remove, remove),
        ]
    }

    private func list(_ call: APIRequest, _ query: Model<API.PageQuery>) async throws -> Reply<API.Page<API.Field>> {
        let caller = try call.identifiedCaller()
        return Reply(sorted: try await fields.list(for: caller), by: \.name, query, asOf: records.now) {
            Self.model($0, of: fields.owner(of: $0, for: caller))
        }
    }

    private func create(_ call: APIRequest, _ body: Model<API.FieldDraft>) async throws -> Reply<API.Field> {
        let command = try call.command()
        let handling = FieldHandling(body.privacy ?? command.caller.defaultPrivacy, survivesPort: body.survivesPort)
        let field = CustomField(
            name: body.name,
            kind: body.type,
            choices: body.choices ?? [],
            handling: handling,
            help: body.about ?? ""
        )
        return try reply(await fields.add(field, command), about: field.name)
    }

    private func update(_ call: APIRequest, _ body: Model<API.FieldUpdate>) async throws -> Reply<API.Field> {
        let name = try call.parameter("name")
        return try reply(
            await fields.change(.update(name, choices: body.choices, help: body.about), call.command()),
            about: name
        )
    }

    private func remove(_ call: APIRequest) async throws -> Reply<API.Field> {
        let name = try call.parameter("name")
        return try reply(await fields.change(.remove(name), call.command()), about: name)
    }

    private func reply(_ entry: Versioned<FieldCatalog>, about name: String) throws -> Reply<API.Field> {
        guard let field = entry.record.fields.named(name) else { throw Problem(.noSuchResource) }
        return Reply(entry) { Self.model(field, of: $0.record.ocn) }
    }

    private static func model(_ field: CustomField, of ocn: OCN?) -> Model<API.Field> {
        Model {
            $0.name = field.name
            $0.type = field.kind
            $0.choices = field.choices
            $0.privacy = field.handling.privacy
            $0.survivesPort = field.handling.survivesPort
            $0.about = field.help
            $0.ocn = ocn
            $0.isRemoved = field.isRemoved
        }
    }
}
