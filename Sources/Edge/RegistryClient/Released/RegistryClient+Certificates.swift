import Formats
import Numbering
import RegistryContract

/// Carriers' STIR/SHAKEN call signing certificates.
@available(*, deprecated, message: "Use the typed methods under `client.v1`.")
extension RegistryClient {
    /// Adds a call signing certificate to a carrier. `chain` is in PEM format, with the carrier's own certificate
    /// first.
    public func addCertificate(
        _ chain: String,
        of ocn: String,
        id: RequestID? = nil
    ) async throws(ClientError) -> JSONValue {
        try await value(v1.certificates.create.request(ocn, id: id) { $0.certificate = chain })
    }

    /// Lists a carrier's active certificates.
    public func certificates(of ocn: String) async throws(ClientError) -> RegistryPage {
        try await page(v1.certificates.list.request(ocn).path)
    }

    /// Returns a certificate by its fingerprint or a prefix of it.
    public func certificate(_ fingerprint: String, of ocn: String) async throws(ClientError) -> JSONValue {
        try await value(v1.certificates.show.request((ocn, fingerprint)))
    }

    /// Permanently removes a certificate from use.
    public func removeCertificate(
        _ fingerprint: String,
        of ocn: String,
        id: RequestID? = nil
    ) async throws(ClientError) -> JSONValue {
        try await value(v1.certificates.remove.request((ocn, fingerprint), id: id))
    }
}
