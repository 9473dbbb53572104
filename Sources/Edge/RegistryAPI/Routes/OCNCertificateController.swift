import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/ocns/{ocn}/certificates`: manages the certificates that a carrier uses to sign calls from any of its numbers.
struct OCNCertificateController: Controller {
    let registry: Registry

    var handlers: [Handler] {
        let api = API.v1.certificates
        return [
            Handler(api.list, list), Handler(api.create, create), Handler(api.show, show), Handler(api.remove, remove),
            Handler(api.history, history),
        ]
    }

    private func list(_ call: APIRequest) throws -> Reply<API.Page<API.SigningCertificate>> {
        let entries = certificates.list(of: try ocn(call))
        return Reply(Page(items: entries, next: String?.none, asOf: records.now), cursor: \.self, item: model)
    }

    private func show(_ call: APIRequest) throws -> Reply<API.SigningCertificate> {
        let name = try call.parameter("certificate")
        let isFile = name.hasSuffix(CertificateFileController.ending)
        let fingerprint = isFile ? String(name.dropLast(CertificateFileController.ending.count)) : name
        guard let entry = certificates.show(fingerprint, of: try ocn(call)) else {
            throw Problem(.noSuchResource, "The carrier has no certificate with this fingerprint.")
        }
        return isFile
            ? Reply(raw: CertificateFileController.response(Certificates.file(entry.record.certificate)))
            : Reply(model(entry), version: entry.version)
    }

    private func create(
        _ call: APIRequest,
        _ body: Model<API.CarrierCertificateAddition>
    ) async throws -> Reply<API.SigningCertificate> {
        Reply(try await certificates.add(body.certificate, to: try ocn(call), try call.command()), model)
    }

    private func remove(_ call: APIRequest) async throws -> Reply<API.SigningCertificate> {
        let (command, name) = (try call.command(), try call.parameter("certificate"))
        return Reply(try await certificates.remove(name, of: try ocn(call), command), model)
    }

    private func history(_ call: APIRequest, _ query: Model<API.HistoryQuery>) async throws -> Reply<API.History> {
        let (ocn, name) = (try ocn(call), try call.parameter("certificate"))
        let history = try await certificates.history(of: name, ocn, query.window, caller: try call.identifiedCaller())
        return Reply(history, query) { $0.certificate = name }
    }

    private func ocn(_ call: APIRequest) throws(Problem) -> OCN {
        let text = try call.parameter("ocn")
        guard let ocn = OCN(written: text) else {
            throw .field("ocn", "must be 4 digits or capital letters", value: text)
        }
        return ocn
    }

    private func model(_ entry: Versioned<CarrierCertificate>) -> Model<API.SigningCertificate> {
        let (record, certificate) = (entry.record, entry.record.certificate)
        let isRemoved = record.removedAt != nil
        return Model {
            $0.ocn = record.ocn
            $0.fingerprint = certificate.fingerprintText
            $0.status = isRemoved ? .removed : .init(rawValue: certificate.status(at: records.now).rawValue)
            $0.notBefore = certificate.notBefore
            $0.notAfter = certificate.notAfter
            $0.serial = certificate.serialNumber
            $0.url = isRemoved ? nil : registry.certificates.address(of: certificate, record.ocn)
            $0.removedAt = record.removedAt
            $0.pem = certificate.pemChain
            $0.version = entry.version
            $0.updatedAt = record.updatedAt
        }
    }
}
