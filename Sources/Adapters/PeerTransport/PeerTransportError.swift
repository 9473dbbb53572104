/// Why the transport can't start, or why new certificates were rejected.
public struct PeerTransportError: Error, Hashable, Sendable, CustomStringConvertible {
    public enum Code: String, Hashable, Sendable {
        /// A PEM file is unreadable or malformed, or the key does not match the certificate.
        case unusableCredentials
        /// The certificate belongs to another node or another cluster.
        case wrongIdentity
        /// The listen address is in use or does not belong to this machine.
        case cannotListen
        /// The file to create already exists.
        case fileExists
        /// The system refused to write a file.
        case cannotWrite
        /// A peer refused a copy of its store, or did not send all of it.
        case noCopy
    }

    public let code: Code
    /// The details of the error, shown to the operator.
    public let cause: String

    public init(_ code: Code, _ cause: String) {
        self.code = code
        self.cause = cause
    }

    public var description: String { cause }
}
