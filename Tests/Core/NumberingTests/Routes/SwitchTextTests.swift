import Numbering
import Testing

@Suite("Text that reaches a switch")
struct SwitchTextTests {
    private func update(_ values: [String: String], _ record: NumberRecord) throws -> Decision<NumberRecord> {
        let command = UpdateNumber(
            context: Fixture.context(),
            number: Fixture.number,
            changes: try NumberChanges(values),
            gusi: Fixture.nextGUSI
        )
        return command.decide(current: record, version: 1)
    }

    /// Checks that both an allocation and an update accept a value, or that both refuse it for its field.
    private func expect(_ field: NumberField, _ text: String, isAccepted: Bool) throws {
        var allocation = Fixture.allocation()
        allocation.changes = try NumberChanges([field.name: text])
        for decision in [allocation.decide(current: nil, version: 0), try update([field.name: text], Fixture.record())]
        {
            if case .field(let error)? = decision.refusal {
                #expect(!isAccepted && error.field == field.name, "\(text)")
            } else {
                #expect(isAccepted && decision.written != nil, "\(text)")
            }
        }
    }

    @Test(
        "Valid URIs are accepted",
        arguments: [
            "sip:a", "SIPS:Jane.Doe@SBC-1.Example.NET.:5061;transport=tls;lr", "sip:jane:secret@192.0.2.4",
            "sip:+12125550123;tgrp=TG_1;trunk-context=a.example@a.example;user=phone", "sip:a$b,c&d/e?f@a.example",
            "sip:a%20b@a.example?subject=x%20y&priority=", "sip:a@[2001:db8::1]:5060;maddr=[::1]", "sip:[::]",
            "sip:[1:2:3:4:5:6:7:8]", "sip:[::ffff:192.0.2.4]", "sip:[1::]", "tel:+1-212-555-0123;npdi;rn=+12125550000",
            "tel:*86;phone-context=a.example", "mailto:jane+voice@a.example,joe@b.example?subject=call",
            "https://jane@a.example:8443/a/b?c=d&e#f", "http://[2001:db8::1]/", "h323:jane@a.example", "xmpp:a@b/c",
        ]
    )
    func valid(uri: String) throws {
        try expect(.reachability, uri, isAccepted: true)
    }

    @Test(
        "Invalid URIs are refused",
        arguments: [
            "sip:${version()}@a.example", "sip:a@${domain}", "sip:a@a.example,user/1000", "sip:a@a.example&SIP/t/1900",
            "sip:a@a.example:_:user/1000", "sip:a^b@a.example", "sip:[a=b]c@a.example", "sip:`id`@a.example",
            "sip:<a>@a.example", "sip:a%@a.example", "sip:a%2x@a.example", "sip:@a.example", "sip:a@", "sip:a@b@c",
            "sip:+12125550123", "sip:a@-a.example", "sip:a@a..example", "sip:a@256.0.0.1", "sip:a@a.example:",
            "sip:a@a.example:65536", "sip:a@a.example;", "sip:a@a.example;b=c=d", "sip:a@a.example?b", "sip:a@::1",
            "sip:[]", "sip:[:]", "sip:[:::]", "sip:[1::2::3]", "sip:[:1]", "sip:[1:2:3]", "sip:[12345::]",
            "sip:" + String(repeating: "$", count: 70) + "@a.example", "tel:+", "tel:2125550123", "tel:+1212x",
            "tel:+1;a={b}", "mailto:jane", "mailto:a@b?c", "https://a.example:x/", "https://a.example/{b}", "x:a#b#c",
        ]
    )
    func invalid(uri: String) throws {
        try expect(.reachability, uri, isAccepted: false)
    }

    @Test("A caller name can have a dollar sign, but not one that starts an expansion")
    func callerNames() throws {
        for name in ["${system(id)}", "A $[1+1]", "$(id)"] { try expect(.cnam, name, isAccepted: false) }
        for name in ["$1 STORE", "CA$H (NY)", "AT&T, INC."] { try expect(.cnam, name, isAccepted: true) }
    }

    @Test("Values that an earlier release stored can be kept or repeated while other values change")
    func storedValues() throws {
        var record = Fixture.record()
        record.cnam = "${version()}"
        record.reachability = [ReachabilityEntry(service: "sip", uri: "sip:${a}!@a.example")]
        #expect(try update(["notes": "x"], record).written?.reachability == record.reachability)
        let repeated = ["cnam": "${version()}", "reachability": "sip:${a}!@a.example | sip:b@a.example"]
        #expect(try update(repeated, record).written?.reachability.count == 2)
        #expect(try update(["reachability": "sip:${b}@a.example"], record).refusal != nil)
    }

    private func escaped(_ uri: [UInt8]) -> [UInt8] {
        var bytes: [UInt8] = []
        uri.withUnsafeBytes { SwitchURI.escape($0) { bytes.append($0) } }
        return bytes
    }

    @Test(
        "What a switch would interpret is escaped, and ordinary addresses stay as they are",
        arguments: [
            ("sip:${version()}@a.example", "sip:%24%7Bversion%28%29%7D@a.example"),
            ("sip:1&SIP/trunk/1900,,T@a.example", "sip:1%26SIP%2Ftrunk%2F1900%2C%2CT@a.example"),
            ("sip:a@a.example;x=:_:user/1000", "sip:a@a.example;x=:%5F:user%2F1000"),
            ("sip:a@a.example;FS_path=b", "sip:a@a.example;FS%5Fpath=b"),
            ("sip:a?b@a.example?Route=c&To=d", "sip:a%3Fb@a.example"), ("sip:a.example?To=d", "sip:a.example"),
            ("sip:[a=b]c^d'@e@f%", "sip:%5Ba=b%5Dc%5Ed%27@e%40f%25"),
            ("sip:*1_a~%20;tgrp=TG_1@[2001:db8::1]:5060;lr", "sip:*1_a~%20;tgrp=TG_1@[2001:db8::1]:5060;lr"),
        ]
    )
    func escaping(uri: String, served: String) {
        #expect(String(decoding: escaped(Array(uri.utf8)), as: UTF8.self) == served)
    }

    @Test("Every short text is escaped to harmless characters, and escaping it again changes nothing")
    func everyText() {
        let alphabet = Array("%2[]:_@?$".utf8) + [SIPAddresses.digitsMark]
        var texts: [[UInt8]] = [[]]
        for _ in 1...4 { texts = texts.flatMap { text in alphabet.map { text + [$0] } } }
        texts += (UInt8.min...UInt8.max).map { [$0] }
        let harmless = Set("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._~*+:;=@%[]\0".utf8)
        let wrong = texts.filter { text in
            let once = escaped(text)
            return !harmless.isSuperset(of: once) || escaped(once) != once
        }
        #expect(wrong == [])
    }
}
