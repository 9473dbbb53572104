import Formats
import HTTPTypes
import Numbering
import Paxos
import Registry
import RegistryContract
import RegistryHTTP
import Replication

/// `/v1/companies` and `/v1/admissions`: the companies that share the cluster.
struct CompanyController: Controller {
    let registry: Registry
    let configuration: APIConfiguration

    private var companies: Companies { registry.companies }

    var handlers: [Handler] {
        let api = API.v1.companies
        return [
            Handler(api.list, list), Handler(api.create, create), Handler(api.update, update),
            Handler(api.remove, remove),
            Handler(api.admit, admit), Handler(api.admission, admission),
        ]
    }

    private func list(_ call: APIRequest, _ query: Model<API.PageQuery>) throws -> Reply<API.Page<API.Company>> {
        let all = try companies.list(for: try call.identifiedCaller())
        return Reply(sorted: all, by: \.company.name, query, asOf: records.now, item: Self.model)
    }

    private func create(_ call: APIRequest, _ body: Model<API.CompanyDraft>) async throws -> Reply<API.Company> {
        guard let name = MemberCompany.name(body.name) else {
            throw Problem.field("name", MemberCompany.nameRule, value: body.name)
        }
        let company = MemberCompany(name: name, carriers: body.carriers ?? [])
        return Reply(Self.model(try await companies.found(company, try call.command())))
    }

    private func update(_ call: APIRequest, _ body: Model<API.CompanyChange>) async throws -> Reply<API.Company> {
        let company = MemberCompany(name: try call.parameter("name").lowercased(), carriers: body.carriers)
        return Reply(Self.model(try await companies.update(company, try call.command())))
    }

    private func remove(_ call: APIRequest) async throws -> Reply<API.Told> {
        let name = try call.parameter("name").lowercased()
        try await registry.proposals.remove(company: name, try call.command())
        return Reply { $0.detail = "The company \(name) was removed, and its administrators can no longer log in." }
    }

    private func admit(_ call: APIRequest, _ body: Model<API.AdmissionDraft>) async throws -> Reply<API.Proposal> {
        let join: JoinRequest
        do throws(FieldError) { join = try JoinRequest(text: body.request) } catch { throw Problem(error) }
        let entry = try await registry.proposals.admit(
            join,
            fingerprint: body.fingerprint,
            replacing: body.replacing.map { NodeID(UInt16($0)) },
            in: configuration.clusterID,
            try call.command()
        )
        return Reply(Model(entry, records), isReplay: entry.isReplay)
    }

    private func admission(_ call: APIRequest) throws -> Reply<API.Admission> {
        let key = try call.parameter("key")
        let membership: Membership
        do throws(RequestFailure) {
            membership = try registry.admissions.membership(awaiting: key)
        } catch {
            var problem = Problem(error, requestID: nil)
            // The joining company signs the cluster's ID, and has no credential to ask for it elsewhere.
            if records.nodeCompany != nil { problem.members.append(.init("cluster", .string(configuration.cluster))) }
            throw problem
        }
        return Reply {
            $0.cluster = configuration.cluster
            $0.membership = Model(membership)
            let company = membership.members.first { $0.owner?.key == key }?.owner?.company
            $0.companyKeys = records.knownCharter?.keyNames(of: company) ?? []
            if let restore = records.restores.creating(configuration.cluster) {
                ($0.restoredTo, $0.restoredFrom) = (restore.backupTime, records.restores.sources)
            }
        }
    }

    private static func model(_ overview: CompanyOverview) -> Model<API.Company> {
        Model {
            $0.name = overview.company.name
            $0.carriers = overview.company.carriers
            $0.nodes = overview.nodes.map { Int($0.node.rawValue) }
            if let administrators = overview.administrators { $0.administrators = administrators }
            if !overview.endingCredentials.isEmpty { $0.endingCredentials = overview.endingCredentials }
            $0.warnsCarriers = overview.warnsCarriers
            ($0.isSealed, $0.privateData) = (overview.sealing.isSealed, overview.sealing.text)
        }
    }
}
