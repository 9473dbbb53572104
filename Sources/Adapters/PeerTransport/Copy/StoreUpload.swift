import Dispatch
import NIOCore
import NIOHTTP1

/// Sends a copy of this node's store as the response to a new node's request.
///
/// It reads the disk on its own thread, one piece ahead of the socket, so a slow peer costs no memory.
struct StoreUpload: Sendable {
    let offer: any StoreOffer
    let hello: Hello
    let channel: any Channel
    let limits: PeerLimits

    /// Starts sending, and closes the connection at the end. `failed` is called if the copy is incomplete.
    func start(failed: @escaping @Sendable (String) -> Void) {
        DispatchQueue(label: "space.e164.store-upload").async {
            do { try send() } catch { failed("\(error)") }
            channel.close(promise: nil)
        }
    }

    private func send() throws {
        let headers: HTTPHeaders = ["content-type": "application/octet-stream", "transfer-encoding": "chunked"]
        var written = write(.head(HTTPResponseHead(version: .http1_1, status: .ok, headers: headers)))
        let end = NIODeadline.now() + limits.copy
        let read = try offer.open(for: hello.node)
        while case let bytes = try read(), !bytes.isEmpty {
            try written.wait()
            let late = NIODeadline.now() > end ? "the copy took more than \(limits.copy.seconds) s" : nil
            if let reason = late ?? offer.refusal(for: hello.node, store: hello.store, program: hello.program) {
                throw PeerTransportError(.noCopy, reason)
            }
            written = write(.body(.byteBuffer(ByteBuffer(bytes: bytes))))
        }
        try write(.end(nil)).wait()
    }

    private func write(_ part: HTTPServerResponsePart) -> EventLoopFuture<Void> {
        // Closing the connection fails the write.
        let timeout = channel.eventLoop.scheduleTask(in: limits.copyPause) { channel.close(promise: nil) }
        return channel.writeAndFlush(part).always { _ in timeout.cancel() }
    }
}
