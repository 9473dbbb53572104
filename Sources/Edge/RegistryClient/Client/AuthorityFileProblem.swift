/// The CA file contains no readable certificates.
public struct AuthorityFileProblem: Error, CustomStringConvertible {
    public let file: String

    public var description: String {
        "\(file) can't be used: it must contain PEM certificates, like a cluster's ca.pem"
    }
}
