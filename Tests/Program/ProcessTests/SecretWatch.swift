import Foundation

/// Records every secret that a test uses and all output of the nodes, and searches the output for the secrets.
///
/// A response that is meant to show a secret, such as the one that creates a PIN, is exempt for that secret only.
actor SecretWatch {
    private struct Place {
        let name: String
        let bytes: Data
        let mayShow: Set<String>
    }

    private var secrets: [String: String] = [:]
    private var places: [Place] = []

    /// Records a secret that was created or will be used. Failure messages call it `name`.
    @discardableResult
    func add(_ name: String, _ secret: String) -> String {
        secrets[name] = secret
        return secret
    }

    /// Records output of a node. `mayShow` names the secrets that the output is meant to show.
    func note(_ name: String, _ text: String, mayShow: String...) {
        places.append(Place(name: name, bytes: Data(text.utf8), mayShow: Set(mayShow)))
    }

    /// Records every file under a directory, as stored on disk.
    func noteFiles(below directory: String) throws {
        let root = URL(fileURLWithPath: directory)
        let files = FileManager.default.enumerator(at: root, includingPropertiesForKeys: [.isRegularFileKey])
        while let file = files?.nextObject() as? URL {
            guard try file.resourceValues(forKeys: [.isRegularFileKey]).isRegularFile ?? false else { continue }
            // A running node deletes files that it has compacted.
            guard let bytes = try? Data(contentsOf: file) else { continue }
            places.append(Place(name: file.path, bytes: bytes, mayShow: []))
        }
    }

    /// Returns `secret in place` for each secret that appears where it must not.
    func findings() -> [String] {
        var findings: [String] = []
        for (name, secret) in secrets.sorted(by: { $0.key < $1.key }) {
            for form in Self.forms(of: secret) {
                for place in places
                where !place.mayShow.contains(name) && place.bytes.range(of: Data(form.utf8)) != nil {
                    findings.append("\(name) stands in \(place.name)")
                }
            }
        }
        return findings
    }

    /// The names of the places where a text appears.
    func places(with text: String) -> [String] {
        places.filter { $0.bytes.range(of: Data(text.utf8)) != nil }.map(\.name)
    }

    var count: (secrets: Int, places: Int) { (secrets.count, places.count) }

    /// The secret as displayed, as typed, and in the encodings that programs use for bytes.
    private static func forms(of secret: String) -> Set<String> {
        let plain = secret.replacingOccurrences(of: "-", with: "")
        var forms: Set<String> = []
        for text in [secret, plain] {
            forms.formUnion([text, text.lowercased(), Data(text.utf8).base64EncodedString()])
            forms.insert(text.utf8.map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined())
            if let escaped = text.addingPercentEncoding(withAllowedCharacters: .alphanumerics) { forms.insert(escaped) }
        }
        return forms
    }
}
