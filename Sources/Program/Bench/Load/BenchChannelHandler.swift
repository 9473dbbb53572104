import Formats
import Histogram
import NIOCore
import RegistryClient
import RegistryContract

/// The state and results of one simulated client. The client reconnects when its connection breaks.
struct BenchLane: Sendable {
    let index: Int
    var tally = BenchTally()
    /// The request that is waiting for a response.
    var pending: BenchOperation?
    /// When `pending` was first sent.
    var start = NIODeadline.uptimeNanoseconds(0)
    var isDone = false
}

/// Drives one benchmark connection, sending the next request as soon as the previous response arrives.
final class BenchChannelHandler: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    private let plan: BenchPlan
    private let requests: BenchRequests
    private let ended: EventLoopPromise<BenchLane>
    private var lane: BenchLane
    private var input = ByteBuffer()
    private var output = ByteBuffer()

    init(plan: BenchPlan, requests: BenchRequests, lane: BenchLane, ended: EventLoopPromise<BenchLane>) {
        self.plan = plan
        self.requests = requests
        self.lane = lane
        self.ended = ended
    }

    func channelActive(context: ChannelHandlerContext) {
        if let pending = lane.pending {
            lane.tally.retries += 1
            send(pending, context)
        } else {
            sendNext(context)
        }
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        var bytes = unwrapInboundIn(data)
        if input.readableBytes == 0 { input = bytes } else { input.writeBuffer(&bytes) }
        do {
            while let response = try BenchResponse.take(from: &input) {
                guard answered(response) else {
                    // This node is unavailable, so retry the operation on another one.
                    context.close(promise: nil)
                    return
                }
                sendNext(context)
            }
        } catch {
            lane.tally.refused["answer not understood", default: 0] += 1
            lane.pending = nil
            context.close(promise: nil)
        }
        if input.readableBytes == 0 { input.clear() }
    }

    func channelInactive(context: ChannelHandlerContext) {
        ended.succeed(lane)
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        context.close(promise: nil)
    }

    // MARK: - Requests

    private func sendNext(_ context: ChannelHandlerContext) {
        guard let operation = plan.operation(connection: lane.index) else {
            lane.isDone = true
            context.close(promise: nil)
            return
        }
        lane.start = .now()
        send(operation, context)
    }

    private func send(_ operation: BenchOperation, _ context: ChannelHandlerContext) {
        lane.pending = operation
        output.clear()
        requests.write(operation, to: &output)
        context.writeAndFlush(wrapOutboundOut(output), promise: nil)
    }

    // MARK: - Responses

    /// Records a response. Returns false if the operation must be retried on another node.
    private func answered(_ response: BenchResponse) -> Bool {
        guard let operation = lane.pending else { return true }
        guard response.status < 500, response.status != 429 else {
            lane.tally.refused["HTTP \(response.status), tried again", default: 0] += 1
            return false
        }
        if case .bulk(let first, let count) = operation.kind, response.status < 300 {
            guard orderAnswered(response, first: first, count: count) else { return false }
        } else if response.status < 300 {
            done(operation)
        } else {
            lane.tally.refused[BenchChannelHandler.code(response), default: 0] += 1
        }
        let nanoseconds = (NIODeadline.now() - lane.start).nanoseconds
        lane.tally.latency.record(UInt64(clamping: nanoseconds / 1_000))
        lane.tally.operations += 1
        lane.pending = nil
        return true
    }

    private func done(_ operation: BenchOperation) {
        lane.tally.numbers += 1
        switch operation.kind {
        case .allocate(let index): lane.tally.allocated.append(index)
        case .update(let index, let value): lane.tally.updated[index] = value
        case .read, .bulk: break
        }
    }

    private static func code(_ response: BenchResponse) -> String {
        Problem(ClientResponse(status: response.status, body: Array(response.body))).code
    }

    /// Records a bulk order's response. Returns false if some outcomes are unknown, so that the order must be resent.
    private func orderAnswered(_ response: BenchResponse, first: UInt64, count: Int) -> Bool {
        // Usually every number succeeds. The counts near the start of the body show this, so the body need not be
        // parsed.
        let beginning = String(decoding: response.body.prefix(300), as: UTF8.self)
        if beginning.contains("\"done\":\(count),") {
            lane.tally.allocated += first..<(first + UInt64(count))
            lane.tally.numbers += count
            return true
        }
        // Checking the response against the contract would add to the measured time.
        let report = (try? JSONValue(parsing: Array(response.body))).map(Model<API.OrderReport>.init(unchecked:))
        guard let results = report?[json: \.results]?.elements?.map(Model<API.OrderResult>.init(unchecked:)),
            results.count == count
        else {
            lane.tally.refused["answer not understood", default: 0] += 1
            return true
        }
        let outcomes = results.map { $0[text: \.outcome] ?? "" }
        guard !outcomes.contains("unknown"), !outcomes.contains("unavailable") else { return false }
        for (offset, outcome) in outcomes.enumerated() {
            if outcome == "done" {
                lane.tally.allocated.append(first + UInt64(offset))
                lane.tally.numbers += 1
            } else {
                lane.tally.refused[results[offset][text: \.code] ?? outcome, default: 0] += 1
            }
        }
        return true
    }
}
