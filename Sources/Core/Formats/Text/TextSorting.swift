/// Sorts a table by the text in one column.
package enum TextSorting {
    /// Returns the indices of the texts in alphabetical order, ignoring case. Empty texts come last in both directions,
    /// and equal texts keep their order.
    package static func indices(of texts: [String], isDescending: Bool) -> [Int] {
        let keys = texts.map { Array($0.uppercased().utf8) }
        return keys.indices.sorted { one, other in
            if keys[one] == keys[other] { return one < other }
            if keys[one].isEmpty || keys[other].isEmpty { return keys[other].isEmpty }
            return keys[one].lexicographicallyPrecedes(keys[other]) != isDescending
        }
    }
}
