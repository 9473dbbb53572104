extension NumberingPlan {
    /// Returns the lengths that the plan allows for numbers with these digits after the country code.
    package func lengths(startingWith digits: String) -> [Int] {
        TelephoneNumber(digits: "\(code)" + digits).map(lengths(like:)) ?? []
    }

    /// Returns those of the allowed lengths that are known to be in use. A basic plan allows every length everywhere.
    package func usualLengths(startingWith digits: String) -> [Int] {
        lengths(startingWith: digits).filter { dialing.isUsual(digits, length: $0) }
    }
}
