import Yams

extension NodeConfiguration {
    /// The file as `e164 cluster create` writes it, with a comment for each key.
    public var text: String {
        var text = """
            # A node of an e164.space cluster. Paths are relative to this file.
            cluster: \(cluster)          # the same on every node
            node: \(node)
            epoch: \(epoch)              # the version of the member list below
            data: \(data)                # the store; never copy it to a second running node
            \(backups.map { "backups: \($0)" } ?? "#backups: backups")             # the directory for backups, best on another disk
            #backup: {everyHours: 24, keep: 7}    # the default; everyHours: 0 turns scheduled backups off
            logLevel: \(logLevel)        # trace, debug, info, notice, warning, error or critical
            #logFormat: text              # or json: one object per line

            # Where the node listens for clients and browsers. Without a certificate, it serves HTTP on loopback only.
            api:
              host: "\(api.host)"
              port: \(api.port)

            """
        if let certificate = api.certificate, let privateKey = api.privateKey {
            text += """
                  certificate: \(certificate)
                  privateKey: \(privateKey)

                """
        }
        if api.plainHTTP == true { text += "  plainHTTP: true    # allow HTTP beyond loopback\n" }
        if let url = api.publicURL { text += "  publicURL: \"\(url)\"\n" }
        if let proxies = api.proxies { text += "  proxies: [\(proxies.map { "\"\($0)\"" }.joined(separator: ", "))]\n" }
        text += """

            # Where the node listens for peers. Connections use mutual TLS with certificates from the cluster's CA.
            peer:
              host: "\(peer.host)"
              port: \(peer.port)
              authority: \(peer.authority)
              certificate: \(peer.certificate)
              privateKey: \(peer.privateKey)

            # The nodes of this epoch, the same list on every node. A majority of the voters decides. When the membership
            # changes, the new list is stored in the data directory and this one is ignored. To give members new
            # addresses, use 'moved'. See docs/operating/NODES.md.
            members:

            """
        for member in members {
            text += """
                  - node: \(member.node)
                    store: "\(member.store)"
                    peer: "\(member.peer)"
                    api: "\(member.api)"

                """
            if member.learner == true { text += "    learner: true\n" }
            if let company = member.company, let key = member.key {
                text += "    company: \"\(company)\"\n    key: \"\(key)\"\n"
            }
        }
        if let firstKey {
            text += """

                # The first system administrator's API key, as a salted hash; the key itself was shown when the cluster was
                # created.
                firstKey: "\(firstKey)"

                """
        }
        if let firstAccount {
            text += """

                # The first system administrator's account: email address and salted password hash. The password was
                # shown when the cluster was created. Editing this value later has no effect.
                firstAccount: "\(firstAccount)"

                """
        }
        text += """

            # The keys under policy, porting and erasure, and logIn.passkeysFor, become the cluster's policy when the cluster
            # first starts. From then on, they have no effect: use 'e164 policy update'.
            policy:
              fictionalNumbers: \(policy.fictionalNumbers)    # assign 555-0100 to 555-0199, for testing
              \(policy.monthlyFromPool.map { "monthlyFromPool: \($0)" } ?? "#monthlyFromPool: 10000")
              # ^ each carrier's monthly limit on numbers outside blocks (default: none)
              \(policy.routeByBlock.map { "routeByBlock: \($0)" } ?? "#routeByBlock: true")
              # ^ false answers "not found" for numbers that are not recorded as in use

            # Porting rules. See docs/reference/PORT-RULES.md.
            \(Self.section("porting", porting) ?? "#porting:")
            #  pinDays: 7
            #  chosenPINs: false           # let subscribers choose a PIN of 6 to 12 digits
            #  coolingHours: 0             # hold period between a correct PIN and the port
            #  carefulCoolingHours: 24     # hold period for chosen PINs and after recent changes
            #  silence: approves           # or refuses: the outcome if the losing carrier does not respond
            #  holidays: ["2026-12-24"]

            # Login settings. Use the same values on every node. See docs/concepts/ACCOUNTS.md.
            \(Self.section("logIn", logIn) ?? "#logIn:")
            #  passkeysFor: [systemAdministrator, ocnManager]
            #  domain: example.net         # the passkey domain, if each node has its own hostname under it
            #  privateNetworks: ["10.1.0.0/16"]    # private networks allowed for identity providers

            # Erases personal data this many days after it becomes erasable, on all nodes; see docs/guides/ERASURE.md.
            \(Self.section("erasure", erasure) ?? "#erasure:")
            #  afterDays: 730

            # Email, SMS and voice providers. You can also set secrets in the environment variables E164_SMTP_PASSWORD,
            # E164_MANDRILL_KEY and E164_TWILIO_TOKEN.
            \(Self.section("messages", messages) ?? "#messages:")
            #  service: e164.space
            #  smtp: {host: mail.example.net, port: 587, security: starttls, user: e164, from: registry@example.net}
            #  #mandrill: {from: registry@example.net}
            #  twilio: {account: AC..., from: "+12125550100", senders: [{countryCode: 44, from: Example}]}

            # Webhooks must use HTTPS and a public address, except in these networks, where HTTP is also allowed.
            \(Self.section("webhooks", webhooks) ?? "#webhooks:")
            #  privateNetworks: ["10.1.0.0/16"]

            # The HTTP proxy for requests to webhooks, identity providers, Twilio, Mandrill and the geocoder.
            \(Self.section("forwardProxy", forwardProxy) ?? "#forwardProxy:")
            #  url: http://proxy.example.net:3128

            # The CAs trusted to issue certificates for phone numbers (RFC 8226), in PEM format. If none are set,
            # the registry accepts certificates from any CA.
            \(Self.section("certificates", certificates) ?? "#certificates:")
            #  anchors: anchors.pem
            #  revocation: {certificate: crl.pem, privateKey: crl.key}    # signs the revocation list

            # Google's Geocoding API, used to locate postal codes that are not in the built-in data.
            # You can also set the key in the environment variable E164_GEOCODER_KEY.
            \(Self.section("geocoder", geocoder) ?? "#geocoder:")
            #  url: https://maps.googleapis.com
            #  key: "..."

            # The OCN of the carrier that runs this node. New subscribers can get a number from it in the console.
            \(registrar.map { "registrar: \"\($0)\"" } ?? "#registrar: \"9104\"")

            # The Unix socket where PowerDNS sends ENUM queries. See docs/guides/DNSSEC.md.
            \(self.enum.map { "enum: {socket: \"\($0.socket)\"}" } ?? "#enum: {socket: /run/e164/enum.sock}")

            # A public whois service that reports which carrier holds a number.
            #whois: {port: 43}

            # Background tiles for the console's maps. Without them, the maps show only outlines.
            \(Self.section("web", web) ?? "#web:")
            #  tiles:
            #    url: https://tiles.example/{z}/{x}/{y}.png
            #    attribution: "(c) Example Maps"

            """
        if let development {
            text += """

                # For testing only: codes and notices are kept in memory, not sent. GET /v1/outbox shows them to system
                # administrators.
                development:
                  outbox: \(development.outbox)
                  experiment: \(development.experiment ?? false)    # simulate races and outages at /experiment

                """
        }
        return text
    }

    /// The YAML for a section that has a value, such as one copied from another node's file; otherwise `nil`.
    private static func section(_ key: String, _ value: (some Encodable)?) -> String? {
        guard let value, let text = try? YAMLEncoder().encode([key: value]) else { return nil }
        return text.hasSuffix("\n") ? String(text.dropLast()) : text
    }

    /// Whether the file contains credentials and must be readable only by its owner.
    var hasSecrets: Bool {
        [messages?.smtp?.password, messages?.mandrill?.key, messages?.twilio?.token, geocoder?.key].contains {
            $0 != nil
        }
    }

    /// Files next to this one that are identical on every node.
    var sharedFiles: [String] {
        Self.besideThis([certificates?.anchors, certificates?.revocation?.certificate, messages?.smtp?.authorities])
    }

    /// Shared files that must be readable only by their owner.
    var sharedSecretFiles: [String] { Self.besideThis([certificates?.revocation?.privateKey]) }

    private static func besideThis(_ files: [String?]) -> [String] {
        files.compactMap { $0 }.filter { !$0.hasPrefix("/") }
    }
}
