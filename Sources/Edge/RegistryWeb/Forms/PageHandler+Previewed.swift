extension PageHandler {
    /// The paths whose losses come from a dry run. A handler that checks a password or a PIN must never be listed,
    /// because a dry run doesn't count wrong guesses.
    package static let previewed: Set<String> = [
        "/numbers/{number}/update", "/numbers/{number}/release", "/numbers/{number}/suspend",
        "/numbers/{number}/quarantine", "/numbers/{number}/reclaim", "/numbers/{number}/intermediate",
        "/numbers/{number}/lock", "/numbers/{number}/unlock", "/numbers/{number}/pin",
        "/numbers/{number}/pin/clear", "/numbers/{number}/contact/{kind}/remove", "/numbers/{number}/port/hand-over",
        "/numbers/{number}/port/approve", "/numbers/{number}/port/reject", "/numbers/{number}/port/cancel",
        "/numbers/{number}/port/now", "/port-orders/{id}/reject", "/port-orders/{id}/cancel", "/port-orders/{id}/move",
        "/port-reversals/{id}/approve",
        "/my-numbers/pin", "/my-numbers/stop", "/my-numbers/lock", "/my-numbers/unlock",
        "/customers/{id}", "/customers/{id}/remove", "/customers/{id}/pin", "/customers/{id}/people/{mail}/disable",
        "/people/{mail}/role", "/people/{mail}/remove-passkeys",
        "/people/{mail}/forget-identity", "/me/passkeys/{id}/remove", "/me/recovery-code",
        "/fields", "/fields/{name}/remove",
        "/hooks/{id}/pause", "/hooks/{id}/remove", "/hooks/{id}/secret",
        "/blocks/{block}/change", "/blocks/{block}/routing", "/area-codes/{code}",
        "/ocns/{ocn}", "/ocns/{ocn}/routing", "/ocns/{ocn}/contacts", "/ocns/{ocn}/certificates/{certificate}/remove",
        "/ocns/{ocn}/identity-provider", "/ocns/{ocn}/identity-provider/remove",
    ]
}
