/// A media type other than JSON that a response can have.
package struct Media: Sendable, ExpressibleByStringLiteral {
    package let type: String
    /// The shape of the JSON values in a stream or a file, and how to extract those values.
    package let items: (shape: any APIShape.Type, about: String)?

    package init(stringLiteral type: String) {
        self.type = type
        items = nil
    }

    package init<Item: ResponseBody>(_ type: String, of _: Item.Type, _ about: String) {
        self.type = type
        items = (Item.self, about)
    }
}
