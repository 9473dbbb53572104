/// How the rows of a report are grouped.
@nonexhaustive(warn)
public enum ReportGrouping: String, CaseIterable, Sendable {
    case ocn
    case areaCode
    case block
}
