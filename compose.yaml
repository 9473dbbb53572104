# The demo in a container: `docker compose up --build`. See docs/start/DOCKER.md.
name: e164-demo

services:
  demo:
    build: .
    # Inside the container, this name resolves to the address that published ports arrive at.
    hostname: e164-demo
    entrypoint: [demo-relay, e164-demo, "8441"]
    # Keep 127.0.0.1 on every line, because anyone who reaches a node can log in as the administrator.
    # The ports are the same on both sides, because the consoles link to each other.
    ports:
      - "127.0.0.1:8441-8447:8441-8447"
      - "127.0.0.1:8453-8454:8453-8454"
      - "127.0.0.1:8453:8453/udp"
    volumes: ["data:/demo"]
    # A node that `e164 demo start-node` started outlives its parent, so an init process must reap it.
    init: true
    # The demo gives its route server and then its nodes 15 seconds to stop.
    stop_grace_period: 40s
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]

volumes:
  data:
