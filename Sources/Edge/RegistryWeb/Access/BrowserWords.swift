import Numbering

/// Summarizes a session's `User-Agent` header for display.
enum BrowserWords {
    private static let programs: [(sign: String, name: String)] = [
        ("Firefox/", "Firefox"), ("Edg/", "Edge"), ("OPR/", "Opera"), ("Chrome/", "Chrome"), ("CriOS/", "Chrome"),
        ("Safari/", "Safari"), ("curl/", "curl"), ("e164", "Command line"),
    ]
    private static let systems: [(sign: String, name: String)] = [
        ("iPhone", "iPhone"), ("iPad", "iPad"), ("Android", "Android"), ("Windows", "Windows"), ("Mac OS X", "Mac"),
        ("CrOS", "ChromeOS"), ("Linux", "Linux"),
    ]

    /// Returns a summary such as `Firefox, Linux`. An unrecognized header is returned as is.
    static func make(_ header: String) -> String {
        guard let program = programs.first(where: { header.contains($0.sign) }) else { return header }
        guard let system = systems.first(where: { header.contains($0.sign) }) else { return program.name }
        return program.name + ", " + system.name
    }

    /// Describes the login method. The text is empty for sessions created by an older node.
    static func make(_ method: LogInMethod?) -> String {
        switch method {
        case .password: "password"
        case .passkey: "passkey"
        case .identityProvider: "company"
        case nil: ""
        }
    }
}
