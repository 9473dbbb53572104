// swift-tools-version: 6.2
import PackageDescription

// In your own package, use the Git URL instead: .package(url: "https://git.example.net/e164.space", branch: "main")
let package = Package(
    name: "Client",
    dependencies: [.package(name: "e164.space", path: "../..")],
    targets: [
        .executableTarget(
            name: "Client",
            dependencies: [.product(name: "RegistryClient", package: "e164.space")],
            path: "Sources"
        )
    ]
)
