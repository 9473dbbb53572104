import RouteServer
import Testing

@Suite("The requests that bypass the HTTP pipeline")
struct PlainRequestTests {
    private static let line = "GET /v1/numbers/+12125550123/route?a=b HTTP/1.1\r\n"

    private func read(_ text: String) -> PlainRequest? { Array(text.utf8).withUnsafeBytes(PlainRequest.init) }

    @Test(
        "A request ends at its empty line",
        arguments: ["", "Host: a\r\nAccept: */*\r\n", "CONNECTION: Keep-Alive\r\n"]
    )
    func whole(headers: String) throws {
        let text = Self.line + headers + "\r\n"
        let request = try #require(read(text + Self.line))
        #expect(request.target == "/v1/numbers/+12125550123/route?a=b" && request.length == text.utf8.count)
        for count in 0..<request.length {
            #expect(Array(text.utf8.prefix(count)).withUnsafeBytes(PlainRequest.init) == nil)
        }
    }

    @Test(
        "A header that could change where the request or the connection ends is left to the pipeline",
        arguments: [
            "Content-Length: 5", "content-LENGTH: 0", "Transfer-Encoding: chunked", "Connection: close",
            "Connection: keep-alive, close", "Expect: 100-continue", "Content-Length : 5", "Content-Length:5",
            " Content-Length: 5", "Host: a\nContent-Length: 5", "Host: a\rContent-Length: 5", ": a",
        ]
    )
    func headers(header: String) {
        #expect(read(Self.line + header + "\r\n\r\n") == nil)
    }

    @Test(
        "So is any other request line",
        arguments: [
            "HEAD / HTTP/1.1", "POST / HTTP/1.1", "GET / HTTP/1.0", "GET http://a/ HTTP/1.1", "GET /a b HTTP/1.1",
        ]
    )
    func lines(line: String) {
        #expect(read(line + "\r\n\r\n") == nil)
    }
}
