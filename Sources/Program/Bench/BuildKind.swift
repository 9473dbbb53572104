/// How this program was compiled.
package enum BuildKind {
    #if DEBUG || DEVELOPMENT
    package static let isOptimized: Bool = false
    #else
    package static let isOptimized: Bool = true
    #endif
}
