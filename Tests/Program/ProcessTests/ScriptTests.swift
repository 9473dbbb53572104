import Foundation
import ProcessTestSupport
import TestTiers
import Testing

@Suite("Exit status 0 means whole and right", .system, .timeLimit(.minutes(2)))
final class ScriptTests {
    private let demo: TestDemo
    private let shell: TestShell

    init() async throws {
        demo = try TestDemo(["--nodes", "1"])
        try await demo.waitUntilReady()
        shell = try TestShell(in: demo.directory, basePort: demo.basePort)
        try expect("e164 ocn add 555K --company Scripted && e164 block grant 1212736-1 --ocn 555K", status: 0)
    }

    deinit {
        shell.end()
        demo.stopAndRemove()
    }

    private func expect(
        _ command: String,
        status: Int,
        _ words: String...,
        sourceLocation: SourceLocation = #_sourceLocation
    ) throws {
        let result: (status: Int, output: String) = try shell.run(command)
        let isRight: Bool = result.status == status && words.allSatisfy(result.output.contains)
        #expect(isRight, "\(result.status): \(result.output)", sourceLocation: sourceLocation)
    }

    private func expect(lines: Int, from command: String, sourceLocation: SourceLocation = #_sourceLocation) throws {
        try expect("echo \"[$(\(command) | wc -l)]\"", status: 0, "[\(lines)]", sourceLocation: sourceLocation)
    }

    @Test("A script gets the whole list, and needs --yes to release it")
    func lists() async throws {
        let (list, release): (String, String) = ("e164 number list --ocn 555K", "e164 order place release --ocn 555K")
        try expect("e164 order place allocate --range 2127361000-1249 --ocn 555K --quiet", status: 0)
        try expect("for _ in $(seq 100); do \(list) --quiet | grep -q 1249 && break; sleep 0.1; done", status: 0)
        try expect(lines: 250, from: list + " --quiet")
        try expect(lines: 251, from: list + " --format csv")
        try expect(lines: 251, from: list)
        try expect(lines: 7, from: list + " --quiet --limit 7")
        try expect("script -qec '\(list)' /dev/null </dev/null", status: 0, "Showing the first 100")
        try expect("script -qec '\(list) --quiet' /dev/null </dev/null", status: 0, "+12127361249")
        try expect(list + " >/dev/full", status: 1, "can't be written")

        try expect(release + " --all", status: 64, "--yes")
        try expect(release + " --range 2127361000-1249 --dry-run", status: 0)
        try expect(lines: 250, from: list + " --quiet --state assigned")
        try expect(release + " --all --yes", status: 0)
    }

    @Test("A script gets all of a webhook's deliveries")
    func deliveries() async throws {
        let list: String = "e164 hook deliveries $(e164 hook list --quiet) --quiet"
        try expect("e164 hook add http://127.0.0.1:\(demo.basePort)/events --ocn 555K", status: 0)
        try expect("e164 order place allocate --range 2127361000-1149 --ocn 555K --quiet", status: 0)
        try expect("for _ in $(seq 100); do [ $(\(list) | wc -l) = 150 ] && break; sleep 0.1; done", status: 0)
        try expect(lines: 150, from: list)
    }

    @Test("Rejected rows are followed by the option that would let them pass")
    func hints() async throws {
        let load: String = "E164_API_KEY=$(cat key) e164 number import in.csv"
        let header: String = "printf 'number,ocn,customer"
        try expect("e164 block grant 1212736 --ocn 9104 && e164 key add --name clerk --ocn 555K >key", status: 0)
        try expect("\(header),reachability\\n2127361014,555K,Acme,sip:acme.example\\n' >in.csv", status: 0)
        try expect(load, status: 1, "pass --add-customers")
        try expect(load + " --add-customers", status: 0)
        try expect("\(header)\\n2127361014,555K,Bolt\\n' >in.csv", status: 0)
        try expect(load + " --add-customers", status: 1, "pass --keep-reachability")
    }

    @Test("A check fails for a port that would be refused for its route")
    func portCheck() async throws {
        let port: String = "+12127362001 --ocn 555K"
        try expect("e164 number allocate +12127362001 --ocn 9104", status: 0)
        try expect("e164 port check \(port)", status: 1, "has no default LRN")
        try expect("e164 port in \(port) --dry-run", status: 1, "has no default LRN")
        try expect("e164 port in \(port) --dry-run --lrn +12127361999", status: 0)
    }

    @Test("An import fails for one rejected row or doubtful column, and keeps its files private and whole")
    func imports() async throws {
        let load: String = "e164 number import in.csv"
        try expect("printf 'number,ocn\\n2127361014,555K\\n2127631015,555K\\n' | tee copy.csv >in.csv", status: 0)
        try expect(load + " --dry-run", status: 1, "outside your blocks", "order place allocate")
        try expect("(umask 022; \(load) --quiet --rejects out.csv)", status: 1, "outside your blocks")
        try expect("(umask 022; e164 number export --ocn 555K --file all.csv)", status: 0)
        try expect("stat -c %a out.csv all.csv | xargs", status: 0, "600 600")
        try expect("ln -s in.csv link.csv", status: 0)
        for option in ["--rejects in.csv", "--rejects link.csv", "--absent ./in.csv"] {
            try expect("\(load) \(option)", status: 64, "the file to import")
        }
        try expect("\(load) --rejects new.csv --absent new.csv", status: 64, "the other list")
        try expect("cp /etc/ssl/certs/ca-certificates.crt trusted.pem", status: 0)
        for command in ["\(load) --rejects", "e164 number export --ocn 555K --file"] {
            try expect("\(command) trusted.pem --ca trusted.pem", status: 64, "the CA's certificate")
        }
        try expect("cmp in.csv copy.csv", status: 0)
        try expect("e164 order place allocate --file out.csv --ocn 555K && \(load)", status: 0)

        try expect("printf 'number,ocn,Status\\n2127361020,555K,D\\n' >in.csv", status: 0)
        try expect(load + " --yes", status: 1, "--column", "--status")
        try expect(load + " --column Status=state --status D=skip", status: 0, "skipped")
        try expect("printf 'number,Live\\n2127361020,Yes\\n2127361021,No\\n' >in.csv", status: 0)
        try expect(load, status: 1, "--column")
        try expect("e164 order place allocate --file in.csv --ocn 555K", status: 1, "--column")
        try expect("printf 'number,ocn\\n212-736-lO2S,555K\\n' >in.csv && \(load)", status: 1, "letters")
    }

    @Test("A list's columns are judged against the country in which its numbers are read")
    func otherCountry() throws {
        try expect("e164 country add GB", status: 0)
        try expect("printf 'number,Billing Country\\n2079460123,US\\n' >in.csv", status: 0)
        try expect("E164_COUNTRY=GB e164 number lookup --file in.csv", status: 1, "which country")
        try expect(
            "sed -i s/US/GB/ in.csv && E164_COUNTRY=GB e164 number lookup --file in.csv",
            status: 1,
            "+442079460123"
        )
    }
}
