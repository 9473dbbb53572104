# A three-node cluster on one host, for evaluation. To run on three hosts, give each node its own volume with the
# directory that `e164 cluster create` generated for it. Don't copy the CA's private key to the nodes.
#
#   docker load --input e164_VERSION_amd64.image.tar      # prints the image name
#   export E164_IMAGE=e164.space:VERSION
#   docker compose run --rm create                        # run once; prints an account and an API key
#   docker compose up --detach
#   docker compose cp node-1:/node/cluster/ca.pem .       # the CA certificate that browsers and the CLI must trust
#
# Then open https://node-1.localhost:8441, or run `e164 login --node https://node-1.localhost:8441 --ca ca.pem`.
x-image: &image
  image: ${E164_IMAGE:-e164.space:latest}
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  volumes: ["cluster:/node"]

x-node: &node
  <<: *image
  restart: unless-stopped
  stop_grace_period: 60s
  # The store keeps all of its files open.
  ulimits: {nofile: 524288}

services:
  create:
    <<: *image
    profiles: [create]
    command:
      - cluster
      - create
      - cluster
      - --node=node-1.localhost:7441:8441
      - --node=node-2.localhost:7441:8442
      - --node=node-3.localhost:7441:8443

  node-1:
    <<: *node
    hostname: node-1.localhost
    command: node --config cluster/node-1/node.yaml
    ports: ["127.0.0.1:8441:8441"]
    networks: {default: {aliases: [node-1.localhost]}}

  node-2:
    <<: *node
    hostname: node-2.localhost
    command: node --config cluster/node-2/node.yaml
    ports: ["127.0.0.1:8442:8442"]
    networks: {default: {aliases: [node-2.localhost]}}

  node-3:
    <<: *node
    hostname: node-3.localhost
    command: node --config cluster/node-3/node.yaml
    ports: ["127.0.0.1:8443:8443"]
    networks: {default: {aliases: [node-3.localhost]}}

volumes:
  cluster:
