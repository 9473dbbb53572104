/// The rules that must be the same on every node. `PolicySetting` lists those that an administrator can change.
package struct ClusterPolicy: Hashable, Sendable {
    package var numbering: NumberingPolicy
    package var porting: PortingPolicy
    package var sessions: SessionPolicy
    /// How many days personal data is kept after it becomes erasable, or `nil` to erase it only on request.
    package var retentionDays: Int?

    package init(
        numbering: NumberingPolicy = NumberingPolicy(),
        porting: PortingPolicy = PortingPolicy(),
        sessions: SessionPolicy = SessionPolicy(),
        retentionDays: Int? = nil
    ) {
        self.numbering = numbering
        self.porting = porting
        self.sessions = sessions
        self.retentionDays = retentionDays
    }

    /// Creates the policy that has the given settings, and the defaults for all others.
    ///
    /// - Throws: The first setting that is unknown or invalid.
    package init(_ settings: [String: String]) throws(FieldError) {
        self.init()
        for (name, text) in settings.sorted(by: { $0.key < $1.key }) {
            try PolicySetting.named(name).set(text, in: &self)
        }
    }

    /// Every setting's value, by name.
    package var settings: [String: String] {
        Dictionary(uniqueKeysWithValues: PolicySetting.all.map { ($0.name, $0.value(in: self)) })
    }
}
