import Numbering
import Registry

/// What the console needs for the demo's one-click logins and checklist. Only `e164 demo` gives its nodes one.
public struct DemoConfiguration: Sendable {
    /// An ordinary login whose password the node knows.
    public struct Persona: Sendable {
        /// The name that a button submits.
        let name: String
        let label: String
        let role: Role
        let ocn: OCN?
        let login: LogInName
        let password: String

        public init(name: String, label: String, role: Role, ocn: OCN?, login: LogInName, password: String) {
            self.name = name
            self.label = label
            self.role = role
            self.ocn = ocn
            self.login = login
            self.password = password
        }
    }

    /// The parties to the checklist's port.
    struct Cast: Sendable {
        let subscriber: Persona
        let losing: Persona
        let gaining: Persona
        /// The losing carrier's OCN.
        let registrar: OCN
        let block: BlockPrefix
    }

    let personas: [Persona]
    /// `nil` in a demo without sample data.
    let cast: Cast?
    let dnsPort: Int?

    /// - Parameters:
    ///   - personas: The logins, in the order of their buttons.
    ///   - block: The block that visitors pick their numbers from. It belongs to the subscriber's carrier.
    ///   - dnsPort: The port of the demo's route server, if it has one.
    public init(personas: [Persona], block: BlockPrefix?, dnsPort: Int?) {
        self.personas = personas
        self.dnsPort = dnsPort
        let staff = personas.filter { $0.role == .carrier }
        guard let block, let subscriber = personas.first(where: { $0.role == .subscriber }), let ocn = subscriber.ocn,
            let losing = staff.first(where: { $0.ocn == ocn }), let gaining = staff.first(where: { $0.ocn != ocn })
        else {
            cast = nil
            return
        }
        cast = Cast(subscriber: subscriber, losing: losing, gaining: gaining, registrar: ocn, block: block)
    }

    var administrator: Persona? { personas.first { $0.role == .systemAdministrator } }
}
