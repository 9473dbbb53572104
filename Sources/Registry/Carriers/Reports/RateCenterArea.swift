import Numbering
import Paxos
import Wire

/// The numbers of one rate center, in all of its area codes.
struct RateCenterArea: Sendable {
    let center: RateCenter
    /// Its thousands-blocks, with or without a record, in ascending order.
    let blocks: [BlockPrefix]

    /// Finds the rate center of that name in an area code's state. Lists give the state, and people often leave it out.
    init?(_ place: String, near area: AreaCode, in records: Records) async {
        guard let name = RateCenter(String(place.prefix { $0 != "," })) else { return nil }
        let state = records.tables.areaCode(area)?.record.place
        let listed = await records.blocks(in: name).filter { _, block in
            // A range has no CO code to divide into thousands-blocks.
            guard !block.isRange, let other = records.tables.areaCode(of: block.numbers.lowerBound) else {
                return false
            }
            return other.areaCode == area || state != nil && other.place == state
        }
        let codes = Set(listed.map(\.block.wholeCode)).sorted()
        guard let fullest = listed.map(\.center).max(by: { $0.text.count < $1.text.count }) else { return nil }
        center = fullest
        blocks = await records.stored.reading { view in
            codes.flatMap { code in
                let centers = view.registers(([code] + code.parts).map { RegisterKeys.key($0) }).map { accepted in
                    accepted.flatMap { try? RecordCodec.decodeBlockListing($0.version.content) }?.rateCenter
                }
                // A block that names no rate center is in that of its CO code.
                return zip(code.parts, centers.dropFirst()).filter { ($1 ?? centers[0])?.isMeant(by: name) != false }
                    .map(\.0)
            }
        }
    }
}
