import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// Requests ports for several numbers at once. Each number succeeds or fails independently.
struct PortBatch: Sendable {
    let ports: Ports
    let configuration: APIConfiguration

    /// A number as entered, with its optional PIN and routing.
    struct Item: Sendable {
        let number: String
        let pin: String?
        let routing: PortRouting.Changes
    }

    struct Result: Sendable {
        /// The number in E.164 format, or as entered if it is invalid.
        let number: String
        let outcome: Outcome
        var warning: PortWarning?
    }

    enum Outcome: Sendable {
        case port(NumberPort)
        case problem(Problem)
    }

    /// How many ports run concurrently. This number is well below a carrier's hourly limit on incorrect PINs.
    private static let width = 8

    /// Requests every port and returns the results in the order of `items`.
    func run(
        _ items: [Item],
        to ocn: OCN?,
        isSimple: Bool,
        _ request: RegistryRequest
    ) async -> [Result] {
        await withTaskGroup(of: (Int, Result).self) { group in
            var results = [Result?](repeating: nil, count: items.count)
            var seen: Set<TelephoneNumber> = []
            var running = 0
            for (index, item) in items.enumerated() {
                let number: TelephoneNumber
                let pin: PINText?
                do throws(Problem) {
                    number = try configuration.number(item.number)
                    pin = try item.pin.map(PINText.init(asked:))
                    guard seen.insert(number).inserted else {
                        throw .field("number", "appears more than once in the list")
                    }
                } catch {
                    results[index] = Result(number: item.number, outcome: .problem(error))
                    continue
                }
                if running == Self.width, let (index, result) = await group.next() {
                    results[index] = result
                    running -= 1
                }
                running += 1
                group.addTask {
                    let answer = await ports.request(
                        of: number,
                        to: ocn,
                        pin: pin,
                        isSimple: isSimple,
                        routing: item.routing,
                        request
                    )
                    return (index, self.result(number, answer, request))
                }
            }
            for await (index, result) in group { results[index] = result }
            return results.compactMap(\.self)
        }
    }

    private func result(
        _ number: TelephoneNumber,
        _ answer: Answer<Versioned<NumberRecord>>,
        _ request: RegistryRequest
    ) -> Result {
        do throws(Problem) {
            let record = try answer.get(request.id).record
            guard let port = record.port else { throw Problem(.portState) }
            let unrouted = ports.lacksRoute(afterPortOf: record) ? [number] : []
            return Result(
                number: number.description,
                outcome: .port(port),
                warning: .noRoute(unrouted, at: "carrier \(port.gaining)")
            )
        } catch {
            return Result(number: number.description, outcome: .problem(error))
        }
    }
}
