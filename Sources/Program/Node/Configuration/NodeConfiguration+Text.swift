import Yams

extension NodeConfiguration {
    /// The file as `e164 cluster create` writes it, with an explanation of each key.
    public var text: String {
        var text = """
            # A node of an e164.space cluster. Paths are relative to this file.
            cluster: \(cluster)          # the same on every node
            node: \(node)
            epoch: \(epoch)              # the number of the membership configuration below
            data: \(data)                # the store; never copy it to a second running node
            \(backups.map { "backups: \($0)" } ?? "#backups: backups")             # where `e164 cluster backup` writes
            #backup: {everyHours: 24, keep: 7}    # backups that the node makes there by itself
            logLevel: \(logLevel)        # trace, debug, info, notice, warning, error or critical
            #logFormat: text              # or json: an object a line

            # Where the node listens for clients and browsers. Without a certificate: plain HTTP, on loopback only.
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
        if api.plainHTTP == true { text += "  plainHTTP: true    # elsewhere than on loopback, too\n" }
        if let proxies = api.proxies { text += "  proxies: [\(proxies.map { "\"\($0)\"" }.joined(separator: ", "))]\n" }
        text += """

            # Where the other nodes come in, by HTTPS with certificates of the cluster's own authority on both sides.
            peer:
              host: "\(peer.host)"
              port: \(peer.port)
              authority: \(peer.authority)
              certificate: \(peer.certificate)
              privateKey: \(peer.privateKey)

            # The nodes of this epoch, the same list on every node. A majority of the voters decides. When the membership
            # changes, the data directory remembers the later one, and this list is not read any more.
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
        }
        text += """

            # The first system administrator's API key, as a salted hash; the key itself was shown when the cluster was
            # created.
            firstKey: "\(firstKey)"

            """
        if let firstAccount {
            text += """

                # The first system administrator's account: mail address and salted hash of the password, which was shown
                # when the cluster was created. Changing it here changes nothing later.
                firstAccount: "\(firstAccount)"

                """
        }
        text += """

            policy:
              fictionalNumbers: \(policy.fictionalNumbers)    # give out 555-0100 to 555-0199, for trials
              \(policy.monthlyFromPool.map { "monthlyFromPool: \($0)" } ?? "#monthlyFromPool: 10000")
              # ^ how many numbers in no block a carrier may take in a month, the same on every node; any if missing

            # How porting goes, the same on every node; docs/PORTING.md explains it.
            \(Self.section("porting", porting) ?? "#porting:")
            #  pinDays: 7
            #  chosenPINs: false           # let people think up a PIN of 6 to 12 digits
            #  coolingHours: 0             # between a right PIN and the move
            #  carefulCoolingHours: 24     # the same for chosen PINs, and after changes
            #  silence: approves           # what it means when the losing carrier does not answer; or refuses
            #  holidays: ["2026-12-24"]

            # How people log in, the same on every node; docs/ACCOUNTS.md explains it.
            \(Self.section("logIn", logIn) ?? "#logIn:")
            #  passkeysFor: [systemAdministrator, ocnManager]
            #  domain: example.net         # where passkeys are good, if nodes have hosts of their own below it
            #  privateNetworks: ["10.1.0.0/16"]    # where identity providers may be beside the public internet

            # Erases personal data this many days after it becomes erasable, on all nodes; see docs/ERASURE.md.
            \(Self.section("erasure", erasure) ?? "#erasure:")
            #  afterDays: 730

            # How messages reach people. Passwords and keys can stand in the environment variables E164_SMTP_PASSWORD,
            # E164_MANDRILL_KEY and E164_TWILIO_TOKEN instead.
            \(Self.section("messages", messages) ?? "#messages:")
            #  service: e164.space
            #  smtp: {host: mail.example.net, port: 587, security: starttls, user: e164, from: registry@example.net}
            #  #mandrill: {from: registry@example.net}
            #  twilio: {account: AC..., from: "+12125550100"}

            # Webhooks lead to addresses of the public internet by HTTPS. Others that they may lead to, also by plain HTTP:
            \(Self.section("webhooks", webhooks) ?? "#webhooks:")
            #  privateNetworks: ["10.1.0.0/16"]

            # The authorities whose certificates prove authority over numbers (RFC 8226), in PEM. Without them the
            # registry takes certificates of any authority.
            \(Self.section("certificates", certificates) ?? "#certificates:")
            #  anchors: anchors.pem
            #  revocation: {certificate: crl.pem, privateKey: crl.key}    # what signs the list of revoked ones

            # Somebody to ask for the places of postal codes that the program does not know: Google's Geocoding API.
            # The key can stand in the environment variable E164_GEOCODER_KEY instead.
            \(Self.section("geocoder", geocoder) ?? "#geocoder:")
            #  url: https://maps.googleapis.com
            #  key: "..."

            # The carrier that runs this node, by its OCN: people without a number can get one from it on the pages.
            \(registrar.map { "registrar: \"\($0)\"" } ?? "#registrar: \"9104\"")

            # What PowerDNS is told about numbers (ENUM), at a unix socket; docs/SWITCHES.md explains it.
            \(self.enum.map { "enum: {socket: \"\($0.socket)\"}" } ?? "#enum: {socket: /run/e164/enum.sock}")

            # Tells whoever asks by whois which carrier has a number.
            #whois: {port: 43}

            # Map tiles under the console's maps, which are outlines without them.
            \(Self.section("web", web) ?? "#web:")
            #  tiles:
            #    url: https://tiles.example/{z}/{x}/{y}.png
            #    attribution: "(c) somebody"

            """
        if let development {
            text += """

                # For trials only: codes and notices are kept in memory, not sent; GET /v1/outbox shows them to system
                # administrators.
                development:
                  outbox: \(development.outbox)
                  experiment: \(development.experiment ?? false)    # races and cut-off nodes at /experiment

                """
        }
        return text
    }

    /// What stands below a key, as in a file that was copied; `nil` when nothing does.
    private static func section(_ key: String, _ value: (some Encodable)?) -> String? {
        guard let value, let text = try? YAMLEncoder().encode([key: value]) else { return nil }
        return text.hasSuffix("\n") ? String(text.dropLast()) : text
    }

    /// Whether the file holds credentials, so that nobody but its owner may read it.
    var hasSecrets: Bool {
        [messages?.smtp?.password, messages?.mandrill?.key, messages?.twilio?.token, geocoder?.key].contains {
            $0 != nil
        }
    }

    /// Files beside this one that every node has alike.
    var sharedFiles: [String] {
        Self.besideThis([certificates?.anchors, certificates?.revocation?.certificate, messages?.smtp?.authorities])
    }

    /// The same, of those that nobody but their owner may read.
    var sharedSecretFiles: [String] { Self.besideThis([certificates?.revocation?.privateKey]) }

    private static func besideThis(_ files: [String?]) -> [String] {
        files.compactMap { $0 }.filter { !$0.hasPrefix("/") }
    }
}
