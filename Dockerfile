# The demo, built from this clone. Start it with `docker compose up --build`: see docs/start/DOCKER.md.
# The image for real nodes comes from scripts/package.
FROM swift:6.3-bookworm

WORKDIR /source
COPY .swift-version ./
COPY scripts scripts
RUN scripts/install-dependencies bind9-dnsutils curl socat

COPY . .
# Docker keeps the compiled modules outside the image, so that a change compiles only what depends on it.
RUN --mount=type=cache,target=/root/.cache \
    scripts/build --dev \
    && scripts/install --prefix /usr/local --program "$(scripts/build --dev --show-bin-path)/e164" \
    && install packaging/image/demo-relay /usr/local/bin/ \
    && rm -rf .build*

RUN useradd --uid 10164 --create-home --home-dir /demo e164
USER e164
WORKDIR /demo
# By itself, the image listens only on its own loopback, so that a careless `docker run -p` can't publish the logins.
ENTRYPOINT ["e164", "demo"]
