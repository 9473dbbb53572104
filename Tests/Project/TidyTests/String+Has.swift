import Glibc

extension String {
    /// Compares bytes, because `contains` takes seconds for the whole tree.
    func has(_ part: String) -> Bool { strstr(self, part) != nil }
}
