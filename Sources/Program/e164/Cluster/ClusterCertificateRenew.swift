import ArgumentParser
import Commands
import Foundation
import Node

/// `e164 cluster certificate renew`.
struct ClusterCertificateRenew: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "renew",
        abstract: "Renew the node certificates and, optionally, the CA certificate.",
        discussion: """
            Run this on the machine that has ca.key. It works on files, even if the certificates have expired. Nodes \
            that run from this directory load the new certificates within seconds, without a restart. For a node on \
            another machine, copy its node.pem here (it is not secret), pass the copy as an argument, and copy it \
            back.

            --root-ca also renews the certificate authority (CA). Copy the new ca.pem to every node, and to clients \
            before the old one expires. Both certificates are valid until then.

            --root-ca --new-key creates a new CA. Use it if ca.key is lost or compromised. Copy ca.pem to every node \
            and client, then renew the nodes. When all nodes have new certificates, run with --root-ca again to stop \
            trusting the old CA.

            Examples:
              e164 cluster certificate renew my-cluster
              e164 cluster certificate renew my-cluster a.pem b.pem
              e164 cluster certificate renew my-cluster --root-ca
            """
    )

    @Argument(help: "The directory from `e164 cluster create`, which contains the CA key.")
    var directory: String

    @Argument(help: "The node certificates to renew. [default: all nodes in the directory]")
    var files: [String] = []

    @Flag(name: .customLong("root-ca"), help: "Also renew the CA certificate.")
    var rootCA = false

    @Flag(name: .customLong("authority"), help: .hidden)
    var oldRootCA = false

    var authority: Bool { rootCA || oldRootCA }

    @Flag(help: "With --root-ca, create a new CA with a new key, and trust both CAs.")
    var newKey = false

    func validate() throws {
        guard authority || !newKey else { throw ValidationError("--new-key requires --root-ca.") }
        guard files.isEmpty || !newKey else {
            throw ValidationError(
                "--new-key changes only the CA. Renew the node certificates after every node has the new ca.pem."
            )
        }
    }

    func run() throws {
        let certificates = ClusterCertificates(in: directory)
        let now = Date()
        do {
            if newKey {
                say(try certificates.replaceAuthority(now: now), now)
                Terminal.say("Copy ca.pem to every node and client. When all have it, renew the nodes' certificates:")
                return Terminal.say("  e164 cluster certificate renew \(directory)")
            }
            if authority {
                say(try certificates.renewAuthority(now: now), now)
                Terminal.say("Copy ca.pem to nodes on other machines, and to clients.")
                // If every node is on another machine, there is nothing more to renew here.
                guard !files.isEmpty || certificates.hasNodes else { return }
            }
            say(try certificates.renewNodes(files, now: now), now)
            Terminal.say(
                "Nodes load new certificates within seconds. If you renewed copies, copy them back to their machines."
            )
        } catch {
            Terminal.complain("\(error)")
            throw ExitStatus.refused.code
        }
    }

    private func say(_ entries: [ClusterCertificates.Entry], _ now: Date) {
        for entry in entries {
            let row = ClusterCertificateList.row(entry, now: now)
            Terminal.say("\(entry.file): \(row[0]), until \(row[1])")
        }
    }
}
