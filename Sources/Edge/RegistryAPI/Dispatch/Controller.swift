import Numbering
import Registry

/// A group of request handlers. The properties below are short names for the registry's services.
protocol Controller: Sendable {
    var registry: Registry { get }
}

extension Controller {
    var accounts: Accounts { registry.accounts }
    var apiKeys: APIKeys { registry.apiKeys }
    var areaCodes: AreaCodes { registry.areaCodes }
    var blockRequests: BlockRequests { registry.blockRequests }
    var blocks: Blocks { registry.blocks }
    var routes: Routes { registry.routes }
    var certificates: Certificates { registry.certificates }
    var changes: Changes { registry.changes }
    var cluster: Cluster { registry.cluster }
    var customers: Customers { registry.customers }
    var directory: NumberDirectory { registry.directory }
    var erasures: Erasures { registry.erasures }
    var freeNumbers: FreeNumbers { registry.freeNumbers }
    var hooks: Hooks { registry.hooks }
    var identityProviders: IdentityProviders { registry.identityProviders }
    var messages: Messages { registry.messages }
    var numbers: Numbers { registry.numbers }
    var ocns: OCNs { registry.ocns }
    var jobs: Jobs { registry.jobs }
    var places: any PlaceDirectory { registry.places }
    var policies: Policies { registry.policies }
    var portOrders: PortOrders { registry.portOrders }
    var ports: Ports { registry.ports }
    var records: Records { registry.records }
    var reports: Reports { registry.reports }
    var sessions: Sessions { registry.sessions }
}
