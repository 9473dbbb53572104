import Numbering
import Replication

extension Records {
    /// Returns a refusal that names the members that are too old for a feature, or `nil` if every member can read it.
    ///
    /// Commands are checked automatically for new operations, roles, scopes and kinds of records. Call this method
    /// before work that takes several writes, and for a change that older nodes would ignore instead of rejecting.
    public func upgradeNeeded(for level: FeatureLevel) -> Refusal? {
        roster.olderMembers().refusal(of: level)
    }

    /// Like `upgradeNeeded(for:)`, but quick enough for every command.
    func hasMembers(below level: FeatureLevel) -> Bool { roster.recentOlderMembers.refusal(of: level) != nil }
}

extension Command {
    /// A variant of this command that refuses to make a record unreadable for an older member. A record that the member
    /// already can't read can still be changed, so that an API key can always be revoked, for example.
    func readable(by older: OlderMembers) -> Command {
        refusing { $1.featureLevel > $0?.featureLevel ?? .first ? older.refusal(of: $1.featureLevel) : nil }
    }
}
