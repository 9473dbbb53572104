import Formats
import Numbering

/// The unused columns of the lists that the program reads as they are published. Nobody is asked about these.
enum PublishedHeadings {
    /// The harmless headings, by a heading that identifies their list. Elsewhere, `Estado` can be the status.
    private static let lists: [String: String] = [
        // NANPA's and Canada's reports, and the LERG.
        "ocn": northAmerica, "blockholderocn": northAmerica,
        // Ofcom, Arcep and Mexico's IFT.
        "nmsnumberblocknumberblock": "allocationdate notes",
        "tranchedebut": "ezabpqm dateattribution",
        "numeracioninicial": """
        clavecensal poblacion municipio estado presuscripcion region asl zona ocupacion tipored modalidad \
        fechaasignacion fechaconsolidacion fechamigracion niranterior
        """,
    ]

    private static let northAmerica: String = """
        region province exchangearea lata lataname switch coctype aocn codeholder codeholderocn cocodeholder \
        cocodeholderocn effectivedate effdate assigndate dateassigned initialgrowth
        """

    static func harmless(in header: CSVHeader) -> Set<String> {
        Set(Set(header.columns.map(\.listKey)).compactMap { lists[$0] }.flatMap(CellWords.list))
    }
}
