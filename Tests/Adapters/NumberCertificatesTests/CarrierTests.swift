import Crypto
import Foundation
import NumberCertificates
import Numbering
import SwiftASN1
import Testing
import X509

@Suite("Carrier call-signing certificates and revocation lists")
struct CarrierTests {
    private let verizon: OCN
    private let telnyx: OCN

    init() throws {
        verizon = try #require(OCN("9104"))
        telnyx = try #require(OCN("073H"))
    }

    private func rule(_ samples: [Sample], for carrier: OCN) throws -> NumberCertificateError.Rule? {
        let chain = try samples.indices.map { index in
            try samples[index].certificate(by: index + 1 < samples.count ? samples[index + 1] : nil)
        }
        do {
            _ = try NumberCertificateChecker().checked(pasted: try Sample.pem(chain), for: carrier, at: Sample.now)
            return nil
        } catch let error as NumberCertificateError {
            return error.rule
        }
    }

    @Test("The leaf must list only the carrier's service provider code")
    func scope() throws {
        let authority = Sample.carrier(nil)
        #expect(try rule([.leaf(Sample.verizon), authority, .root()], for: verizon) == nil)
        #expect(try rule([.leaf(Sample.verizon), authority, .root()], for: telnyx) == .numbers)
        #expect(try rule([.leaf(Sample.oneNumber), authority, .root()], for: verizon) == .numbers)
        #expect(try rule([.leaf(nil), authority, .root()], for: verizon) == .numbers)
        // Two codes, then a number in addition to the code.
        let twoCodes = "3010a006160439313034a006160430373348"
        #expect(try rule([.leaf(twoCodes), authority, .root()], for: verizon) == .numbers)
        let withNumber = "3017a006160439313034a20d160b3132313235353530313233"
        #expect(try rule([.leaf(withNumber), authority, .root()], for: verizon) == .numbers)
        // The issuer's scope covers a different carrier.
        #expect(try rule([.leaf(Sample.verizon), .carrier("3008a006160430373348"), .root()], for: verizon) == .scope)
    }

    @Test("A chain that is too large for verifiers is rejected")
    func size() throws {
        let long = Certificate.Extension(
            oid: [1, 3, 6, 1, 4, 1, 99_999, 1],
            critical: false,
            value: Array(repeating: 0, count: 6_000)[...]
        )
        var leaf = Sample.leaf(Sample.verizon)
        leaf.extra = [long]
        #expect(try rule([leaf, .root()], for: verizon) == .size)
    }

    /// This test parses the CRL with our own code, so `scripts/test-verifiers` also checks it with OpenSSL.
    @Test("A CRL lists issuers and serial numbers and has a valid signature")
    func list() throws {
        var signer = Sample.leaf(nil)
        signer.subject = "signer"
        signer.keyUsage = KeyUsage(cRLSign: true)
        let certificate = try signer.certificate(by: .root())
        let own = try RevocationListSigner(
            certificatePEM: try Sample.pem([certificate]),
            privateKeyPEM: signer.key.pemRepresentation
        )
        #expect(own.isMeantForLists)
        let chain = try Sample.chain(.leaf(), .carrier(), .root())
        let checked = try NumberCertificateChecker().checked(Sample.pem(chain), for: Sample.number, at: Sample.now)
        let revoked = try #require(RevokedCertificate(checked.certificate, since: Sample.now, .affiliationChanged))
        #expect(revoked.serialNumber == [0xAB, 0xCD, 0xEF])
        let update = RevocationList.update(at: Sample.now.adding(milliseconds: 70_000))
        let bytes = try own.sign(RevocationList(of: [revoked], thisUpdate: update))

        guard case .constructed(let parts) = try DER.parse(bytes).content else { throw Unexpected() }
        let nodes = Array(parts)
        try #require(nodes.count == 3)
        let signature = try P256.Signing.ECDSASignature(
            derRepresentation: try ASN1BitString(derEncoded: nodes[2]).bytes
        )
        #expect(signer.key.publicKey.isValidSignature(signature, for: Data(nodes[0].encodedBytes)))
        let serial: [UInt8] = [0x02, 0x04, 0x00, 0xAB, 0xCD, 0xEF]
        #expect(bytes.firstRange(of: serial) != nil && bytes.firstRange(of: revoked.issuer) != nil)
    }

    @Test("A key that does not match the certificate can't sign a CRL")
    func otherKey() throws {
        let certificate = try Sample.leaf(nil).certificate(by: .root())
        #expect(throws: NumberCertificateError.self) {
            try RevocationListSigner(
                certificatePEM: try Sample.pem([certificate]),
                privateKeyPEM: P256.Signing.PrivateKey().pemRepresentation
            )
        }
    }

    private struct Unexpected: Error {}
}
