/// A form that uploads a table.
enum TableForm {
    static let sizeLimit = 8 << 20
}
