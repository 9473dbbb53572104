# Builds a tag's Debian packages and image, and checks that its demo starts in Docker. It publishes nothing.
# It passes actionlint, but has not been run on GitHub.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml

  search:
    uses: ./.github/workflows/nightly.yml

  package:
    needs: [test, search]
    runs-on: ubuntu-latest
    container:
      image: swift:6.3-bookworm
      # Let mmdebstrap use namespaces and mounts while it assembles the image's base layer.
      options: --cap-add SYS_ADMIN --security-opt apparmor=unconfined
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: scripts/package
      - uses: actions/upload-artifact@v7
        with:
          name: packages
          path: .build/packages/e164*
          include-hidden-files: true
          if-no-files-found: error

  demo:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: docker compose up --build --detach
      - name: Wait for the route server, which starts last
        run: curl --fail --retry 60 --retry-delay 3 --retry-all-errors http://127.0.0.1:8454/v1/numbers/+12125550199/route
      - name: Check that the console offers one-click logins
        run: curl --fail http://127.0.0.1:8441/login | grep /demo/login
      - if: failure()
        run: docker compose logs
