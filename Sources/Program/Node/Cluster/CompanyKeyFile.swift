import Foundation
import PeerTransport
import Registry

/// `company.key`, in a company's directory or beside a node's `node.yaml`. Nothing is ever removed from it.
package struct CompanyKeyFile: Sendable {
    private let directory: String

    package init(in directory: String) { self.directory = directory }

    package init(beside configuration: String) {
        self.init(in: URL(fileURLWithPath: configuration).deletingLastPathComponent().path)
    }

    package var path: String { directory + "/company.key" }
    package var exists: Bool { FileManager.default.fileExists(atPath: path) }

    package var reminder: String {
        "Keep a copy of \(path) away from your nodes. Without it, your private data is lost, even from backups."
    }

    /// Returns no keys if there is no file. Throws unless each of the `needed` keys is there or is declared lost.
    package func read(needing needed: [String] = []) throws -> Keyring {
        let keyring = exists ? try parse(text()) : .empty
        try check(keyring, has: needed)
        return keyring
    }

    package func check(_ keyring: Keyring, has needed: [String]) throws {
        let lacking = keyring.lacking(needed)
        guard !lacking.isEmpty else { return }
        throw ConfigurationError(
            """
            your company's private data is sealed under the key \(lacking.joined(separator: " and ")), but \(path) \
            \(keyring.keys.isEmpty ? "is missing" : "has only other keys"). Put your copy of company.key there, and \
            try again. If every copy is lost, give that data up with `e164 company key DIRECTORY \
            \(lacking.map { "--lost " + $0 }.joined(separator: " "))`
            """
        )
    }

    /// Appends what the file lacks of a keyring, and returns whether there was anything.
    @discardableResult
    func add(_ keyring: Keyring) throws -> Bool {
        let old = try read()
        let new = Keyring(
            keyring.keys.filter { !old.has($0.publicKey) },
            lost: keyring.lost.filter { !old.lost.contains($0) }
        )
        guard !new.keys.isEmpty || !new.lost.isEmpty else { return false }
        let text = (exists ? try text() + "\n" : "") + new.text
        _ = try parse(text)
        if exists { try SecretFile.replace(path, by: text) } else { try SecretFile.create(text, at: path) }
        return true
    }

    /// Gives a company's directory a key, and its node folders all of its keys. Returns the files that changed.
    package func provide(addingKey: Bool, losing names: [String]) throws -> [String] {
        func has(_ name: String) -> Bool { FileManager.default.fileExists(atPath: "\(directory)/\(name)") }
        guard !has("node.yaml") else {
            throw ConfigurationError(
                """
                \(directory) is one node's directory, and a key that is made there would be lost with that node. Use your \
                company's directory, which `e164 cluster create` or `join` wrote
                """
            )
        }
        guard exists || has("ca.pem") || has("request.txt") else {
            throw ConfigurationError("\(directory) is not a directory that `e164 cluster create` or `join` wrote")
        }
        let copies = NodeFolders(in: directory).present.map { CompanyKeyFile(in: $0) }
        // A node's folder may have the last copy.
        let found = try ([self] + copies).map { try $0.read() }
        let old = found.first { !$0.keys.isEmpty } ?? .empty
        let lost = Set(names.map { $0.lowercased() }).subtracting(old.lost).sorted()
        guard lost.allSatisfy(Keyring.isName) else {
            throw ConfigurationError("a key's name has eight hexadecimal digits, as in the node's error")
        }
        for (file, keyring) in zip([self] + copies, found) {
            guard let key = keyring.keys.first(where: { lost.contains($0.description) }) else { continue }
            throw ConfigurationError("the key \(key) is not lost, because \(file.path) has it")
        }
        // The key before a lost one may have been replaced because it was stolen.
        let needsKey = addingKey || old.keys.isEmpty || !lost.isEmpty
        let new = Keyring(old.keys + (needsKey ? [.make()] : []), lost: old.lost + lost)
        return try ([self] + copies).filter { try $0.add(new) }.map(\.path)
    }

    private func text() throws -> String {
        guard let bytes = FileManager.default.contents(atPath: path) else {
            throw ConfigurationError("\(path) can't be read: give it the same owner and mode as the other key files")
        }
        return String(decoding: bytes, as: UTF8.self)
    }

    private func parse(_ text: String) throws -> Keyring {
        do { return try Keyring(text: text) } catch {
            throw ConfigurationError("\(path) \(error.reason). Move it aside, and put your copy there")
        }
    }
}
