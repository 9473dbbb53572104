import Crypto
import CryptoExtras
import Foundation
import NumberCertificates
import Numbering
import SwiftASN1
import Testing
import X509

@Suite("Chains as approved CAs issue them")
struct IssuerTests {
    private func accept(_ pem: String, root: String, for code: String = "9104") throws -> NumberCertificate {
        try NumberCertificateChecker(anchorsPEM: root).checked(
            pasted: pem,
            for: try #require(OCN(code)),
            at: Sample.now
        )
    }

    private func accept(under root: Sample, _ leaf: Sample = .leaf(Sample.verizon), for code: String = "9104") throws {
        let chain = try Sample.chain(leaf, root)
        _ = try accept(try Sample.pem([chain[0]]), root: try Sample.pem([chain[1]]), for: code)
    }

    @Test("An issuer can have a P-384, P-521 or RSA key")
    func keys() throws {
        let keys = [
            Certificate.PrivateKey(P384.Signing.PrivateKey()), Certificate.PrivateKey(P521.Signing.PrivateKey()),
            Certificate.PrivateKey(try _RSA.Signing.PrivateKey(keySize: .bits2048)),
        ]
        for key in keys {
            var root = Sample.root()
            root.otherKey = key
            #expect(throws: Never.self) { try accept(under: root) }
        }
    }

    @Test("A root may lack a key usage, and a service provider code may be in lowercase")
    func lenience() throws {
        var root = Sample.root()
        root.keyUsage = nil
        #expect(throws: Never.self) { try accept(under: root) }
        #expect(throws: Never.self) { try accept(under: .root(), .leaf("3008a006160435353461"), for: "554A") }
    }

    /// Signs a certificate again, with a NULL parameter after both algorithm identifiers.
    private func withNullParameter(_ certificate: Certificate, by issuer: Sample) throws -> [UInt8] {
        let plain = Sample.bytes("300a06082a8648ce3d040302")
        let odd = Sample.bytes("300c06082a8648ce3d0403020500")
        guard case .constructed(let parts) = try DER.parse(certificate.tbsCertificateBytes).content else { return [] }
        var signed = DER.Serializer()
        signed.appendConstructedNode(identifier: .sequence) { signed in
            for part in parts {
                signed.serializeRawBytes(part.encodedBytes == plain[...] ? odd[...] : part.encodedBytes)
            }
        }
        let signature = Array(try issuer.key.signature(for: signed.serializedBytes).derRepresentation)
        var whole = DER.Serializer()
        try whole.appendConstructedNode(identifier: .sequence) { whole in
            whole.serializeRawBytes(signed.serializedBytes + odd)
            try whole.serialize(ASN1BitString(bytes: signature[...]))
        }
        return whole.serializedBytes
    }

    private func pem(_ bytes: [UInt8]) -> String { PEMDocument(type: "CERTIFICATE", derBytes: bytes).pemString + "\n" }

    @Test("A NULL parameter after the ECDSA identifier is accepted, and the chain is stored byte for byte")
    func nullParameter() throws {
        let (root, carrier) = (Sample.root(), Sample.carrier(nil))
        let chain = try Sample.chain(.leaf(Sample.verizon), carrier, root)
        let encoded = try zip(chain, [carrier, root, root]).map { try withNullParameter($0, by: $1) }
        let stored = try accept(pem(encoded[1]) + pem(encoded[0]), root: pem(encoded[2]))
        #expect(stored.pemChain == pem(encoded[0]) + pem(encoded[1]))
        #expect(stored.fingerprint == Array(SHA256.hash(data: encoded[0])))
        #expect(RevokedCertificate(stored, since: Sample.now, .superseded)?.serialNumber == [0xAB, 0xCD, 0xEF])

        let forged = try withNullParameter(chain[0], by: .carrier(nil))
        #expect(throws: NumberCertificateError.self) {
            try accept(pem(forged) + pem(encoded[1]), root: pem(encoded[2]))
        }
    }

    @Test("An unreadable trust anchor is named")
    func unreadableAnchor() throws {
        var other = Sample.root()
        other.subject = "Second Root"
        let cut = try other.certificate(by: nil).serializeAsPEM().derBytes.dropLast(3)
        let text = try Sample.pem(try Sample.chain(.root())) + pem(Array(cut))
        let error = #expect(throws: ChainFileError.self) { try NumberCertificateChecker(anchorsPEM: text) }
        #expect(error?.sentence(about: "roots.pem").hasPrefix("certificate 2 (Second Root) in roots.pem ") == true)
    }

    @Test("A delegate certificate for a range is valid for each number in it, within its issuer's scope")
    func range() throws {
        // 100 numbers from +12125550100.
        let hundred = "3014a1123010160b3132313235353530313030020164"
        func rule(_ digits: String, issuer: String? = Sample.verizon) throws -> NumberCertificateError.Rule? {
            let text = try Sample.pem(try Sample.chain(.leaf(hundred), .carrier(issuer), .root()))
            do throws(NumberCertificateError) {
                _ = try NumberCertificateChecker().checked(text, for: Sample.number(digits), at: Sample.now)
                return nil
            } catch {
                return error.rule
            }
        }
        #expect(try rule("12125550100") == nil)
        #expect(try rule("12125550199") == nil)
        #expect(try rule("12125550200") == .numbers)
        #expect(try rule("12125550123", issuer: Sample.oneNumber) == .scope)
    }
}
