import Registry
import Testing

@Suite("Password hashing")
struct PasswordHasherTests {
    /// Low cost parameters keep the tests fast.
    static let cost = ScryptCost(logRounds: 4, blockSize: 8, parallelism: 1)

    @Test("A hash uses scrypt, includes its parameters, and is unique")
    func form() async throws {
        let hasher = PasswordHasher(cost: Self.cost)
        let one = try await hasher.hash("correct horse")
        let two = try await hasher.hash("correct horse")
        #expect(one != two)
        let text = String(decoding: one, as: UTF8.self)
        #expect(text.wholeMatch(of: /\$scrypt\$ln=4,r=8,p=1\$[A-Za-z0-9+\/]{22}\$[A-Za-z0-9+\/]{43}/) != nil, "\(text)")
        #expect(try await hasher.matches("correct horse", one))
        #expect(try await hasher.matches("correct horse", two))
        #expect(try await !hasher.matches("correct horsf", one))
        #expect(try await !hasher.matches("", one))
    }

    @Test("A new password has a cost that OWASP lists, and one of the earlier cost still matches")
    func standardCost() async throws {
        let hasher = PasswordHasher()
        let new: [UInt8] = try await hasher.hash("correct horse")
        #expect(String(decoding: new, as: UTF8.self).hasPrefix("$scrypt$ln=15,r=8,p=3$"))
        let old = try await hasher.hash("correct horse", cost: ScryptCost(logRounds: 15, blockSize: 8, parallelism: 1))
        for stored in [new, old] { #expect(try await hasher.matches("correct horse", stored)) }
    }

    @Test("A hash of a lower cost is not quicker to check than a missing one")
    func earlierCost() async throws {
        let hasher = PasswordHasher(cost: ScryptCost(logRounds: 10, blockSize: 8, parallelism: 16))
        let old = try await hasher.hash("correct horse", cost: ScryptCost(logRounds: 10, blockSize: 8, parallelism: 1))
        func time(_ stored: [UInt8]?) async throws -> Duration {
            let start: ContinuousClock.Instant = .now
            _ = try await hasher.matches("wrong", stored)
            return .now - start
        }
        // A busy machine only adds time, so take the best of several, and allow for a wide margin.
        var missing: Duration = .seconds(60)
        for _ in 0..<10 { missing = min(missing, try await time(nil)) }
        #expect(try await time(old) > missing / 6)
    }

    @Test("Our scrypt matches another implementation's")
    func otherProgram() async throws {
        // Python 3: hashlib.scrypt(b"password", salt=b"NaClNaCl", n=1024, r=8, p=16, dklen=32)
        let stored = "$scrypt$ln=10,r=8,p=16$TmFDbE5hQ2w$XsC2ZTdXJ4zsfzVdRtTQNNSXMToqf+tcSxiTF5U/EW4"
        let hasher = PasswordHasher(cost: Self.cost)
        #expect(try await hasher.matches("password", Array(stored.utf8)))
        #expect(try await !hasher.matches("Password", Array(stored.utf8)))
    }

    @Test("Equivalent Unicode spellings of a password match")
    func normalization() async throws {
        let hasher = PasswordHasher(cost: Self.cost)
        let hash = try await hasher.hash("caf\u{E9} au lait")
        #expect(try await hasher.matches("cafe\u{301} au lait", hash))
    }

    @Test(
        "An invalid hash, or one that needs too much memory, matches nothing but takes the same time",
        arguments: [
            "", "x", "$scrypt$ln=4,r=8,p=1$AAAA", "$scrypt$ln=40,r=8,p=1$AAAAAAAAAAAAAAAAAAAAAA$", "$argon2id$",
            "$scrypt$ln=20,r=32,p=16$AAAAAAAAAAAAAAAAAAAAAA$AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA",
            "$scrypt$ln=-1,r=8,p=1$AAAAAAAAAAAAAAAAAAAAAA$AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA",
        ]
    )
    func bad(stored: String) async throws {
        let hasher = PasswordHasher(cost: Self.cost)
        #expect(try await !hasher.matches("password", Array(stored.utf8)))
        #expect(hasher.computationCount == 1)
    }

    @Test("A flood of requests fills the queue, and the node recovers afterward")
    func flood() async throws {
        // Expensive enough that a thousand are asked for before the first few are done.
        let hasher = PasswordHasher(
            cost: ScryptCost(logRounds: 12, blockSize: 8, parallelism: 1),
            width: 1,
            waitingLimit: 3
        )
        let results = await withTaskGroup(of: Bool.self) { group in
            for _ in 0..<200 {
                group.addTask { (try? await hasher.matches("password", nil)) != nil }
            }
            return await group.reduce(into: [false: 0, true: 0]) { $0[$1, default: 0] += 1 }
        }
        #expect(results[true] == hasher.computationCount)
        #expect((results[false] ?? 0) > 0, "nobody was sent away")
        #expect(try await !hasher.matches("password", nil))
    }
}
