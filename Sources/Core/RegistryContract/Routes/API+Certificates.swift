import Numbering

extension API {
    /// A certificate that a carrier uses to sign calls from any of its numbers.
    public struct SigningCertificate: ResponseBody {
        @nonexhaustive(warn)
        public enum Status: String, CaseIterable, Sendable {
            case valid, expired, removed
            case notYetValid = "not-yet-valid"
        }

        public static let shape = Shape(Self(), named: "CarrierCertificate")
        public let ocn = Member("ocn", .ocn)
        public let fingerprint = Member("fingerprint", .text, "SHA-256 of the first certificate.")
        public let status = Member("status", .openChoice(Status.self))
        public let notBefore = Member("notBefore", .time)
        public let notAfter = Member("notAfter", .time)
        public let serial = Member("serial", .text)
        public let url = Member("url", nullable: .text, "The public URL, used as the x5u of signed calls.")
        public let removedAt = Member("removedAt", nullable: .time)
        public let pem = Member("pem", .text)
        public let version = Member("version", .version)
        public let updatedAt = Member("updatedAt", .time)
    }

    public struct CarrierCertificateAddition: RequestBody {
        public static let shape = Shape(Self())
        public let certificate = Member("certificate", .text, "The certificate chain in PEM format.")
    }
}
