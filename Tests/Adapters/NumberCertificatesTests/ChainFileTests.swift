import Crypto
import NumberCertificates
import SwiftASN1
import Testing
import X509

@Suite("Certificate files")
struct ChainFileTests {
    private let chain: [Certificate]
    private let pem: String

    init() throws {
        chain = try Sample.chain(.leaf(), .carrier(), .root())
        pem = try Sample.pem(chain)
    }

    private func read(_ text: String) throws(ChainFileError) -> String {
        try ChainFile.chain(in: Array(text.utf8))
    }

    private func der(_ certificate: Certificate) throws -> [UInt8] {
        try certificate.serializeAsPEM().derBytes
    }

    @Test(
        "The chain is sorted regardless of the order in the file",
        arguments: [[0, 1, 2], [2, 1, 0], [1, 0, 2], [0, 0, 2, 1]]
    )
    func order(places: [Int]) throws {
        #expect(try read(try Sample.pem(places.map { chain[$0] })) == pem)
    }

    @Test("Surrounding text and all line endings are accepted")
    func surroundings() throws {
        let text = try chain.reversed().map { certificate in
            "Bag Attributes\n    friendlyName: é\nsubject=CN = x\n" + (try certificate.serializeAsPEM().pemString)
        }.joined(separator: "\n\n")
        #expect(try read(text) == pem)
        #expect(try read("\u{FEFF}" + text.replacing("\n", with: "\r\n")) == pem)
        #expect(try read(text.replacing("\n", with: "\n  ")) == pem)
        let wide: [UInt8] = [0xFF, 0xFE] + text.utf16.flatMap { [UInt8($0 & 255), UInt8($0 >> 8)] }
        #expect(try ChainFile.chain(in: wide) == pem)
    }

    @Test("DER and PKCS #7 are read in binary and in PEM")
    func binary() throws {
        let leaf = try Sample.pem(Array(chain.prefix(1)))
        #expect(try ChainFile.chain(in: try der(chain[0])) == leaf)
        #expect(try read(leaf.split(separator: "\n").dropFirst().dropLast().joined(separator: "\n")) == leaf)
        let message = try message(of: [chain[2], chain[0], chain[1]])
        #expect(try ChainFile.chain(in: message) == pem)
        #expect(try read(PEMDocument(type: "PKCS7", derBytes: message).pemString) == pem)
    }

    /// Matches the output of `openssl crl2pkcs7 -nocrl -certfile`: no signers and no content.
    private func message(of certificates: [Certificate]) throws -> [UInt8] {
        var serializer = DER.Serializer()
        let data: ASN1ObjectIdentifier = [1, 2, 840, 113549, 1, 7, 1]
        let signedData: ASN1ObjectIdentifier = [1, 2, 840, 113549, 1, 7, 2]
        let tag = ASN1Identifier(tagWithNumber: 0, tagClass: .contextSpecific)
        try serializer.appendConstructedNode(identifier: .sequence) { message in
            try message.serialize(signedData)
            try message.appendConstructedNode(identifier: tag) { wrapped in
                try wrapped.appendConstructedNode(identifier: .sequence) { content in
                    try content.serialize(1)
                    content.appendConstructedNode(identifier: .set) { _ in }
                    try content.appendConstructedNode(identifier: .sequence) { try $0.serialize(data) }
                    try content.appendConstructedNode(identifier: tag) { list in
                        for certificate in certificates { try list.serialize(certificate) }
                    }
                    content.appendConstructedNode(identifier: .set) { _ in }
                }
            }
        }
        return serializer.serializedBytes
    }

    @Test("Unrelated CA certificates are ignored, but a second leaf certificate is an error")
    func strangers() throws {
        let stranger = try Sample(subject: "stranger", isAuthority: true).certificate(by: nil)
        #expect(try read(try Sample.pem([stranger] + chain)) == pem)
        let other = try Sample(subject: "other", isAuthority: false).certificate(by: nil)
        #expect(throws: ChainFileError.severalChains) { try read(try Sample.pem([other] + chain)) }
    }

    @Test("A file without a chain gets a specific error, with a command if one helps")
    func refusals() throws {
        let key = P256.Signing.PrivateKey().pemRepresentation
        #expect(throws: ChainFileError.privateKey) { try read(pem + key) }
        #expect(throws: ChainFileError.noCertificate) { try read("") }
        #expect(throws: ChainFileError.noCertificate) { try read("hello") }
        #expect(throws: ChainFileError.damaged) { try read(String(pem.dropLast(40))) }
        let request = pem.replacing("CERTIFICATE-----", with: "CERTIFICATE REQUEST-----")
        #expect(throws: ChainFileError.request) { try read(request) }
        // The outline of every .p12 file: version 3, the content and the MAC data.
        let locked: [UInt8] = [0x30, 0x07, 0x02, 0x01, 0x03, 0x30, 0x00, 0x30, 0x00]
        #expect(throws: ChainFileError.pkcs12) { try ChainFile.chain(in: locked) }
        let sentence = ChainFileError.pkcs12.sentence(about: "it's.p12")
        #expect(sentence.hasSuffix("openssl pkcs12 -in 'it'\\''s.p12' -nokeys -out chain.pem"))
    }
}
