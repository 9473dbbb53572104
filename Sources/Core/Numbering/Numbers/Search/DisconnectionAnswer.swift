/// Whether a number was disconnected on or after a given date.
///
/// Source: the answers of the FCC's Reassigned Numbers Database, FCC Public Notice DA 21-1649.
public enum DisconnectionAnswer: String, CaseIterable, Sendable {
    case yes
    /// The number's records reach back to the date, and show no disconnection since.
    case no
    /// No disconnection is recorded, but the number's records begin after the date, or it has none.
    case noData = "no-data"
}
