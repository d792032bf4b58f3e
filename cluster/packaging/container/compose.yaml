# Three nodes, each with all masters and workers, and with a volume for its data (docs/install.md).
# The cluster is not secured, and trusts its own subnet. Published ports are reached from there, so they are on the loopback address only.
name: tusk

x-node: &node
  image: tusk
  pull_policy: never
  init: true
  restart: unless-stopped
  stop_grace_period: 1m

# The masters store each other's addresses, so these are fixed.
x-nodes: &nodes 172.29.70.11 172.29.70.12 172.29.70.13
x-subnet: &subnet 172.29.70.0/24

services:
  node1:
    <<: *node
    hostname: node1
    environment: {NODES: *nodes, NODE_ADDRESS: 172.29.70.11, TUSK_ACCESS_TRUSTED_NETWORKS: *subnet}
    networks: {default: {ipv4_address: 172.29.70.11}}
    volumes: ["node1:/var/lib/tusk"]
    ports: ["127.0.0.1:5432:5432", "127.0.0.1:8888:8888"]
  node2:
    <<: *node
    hostname: node2
    environment: {NODES: *nodes, NODE_ADDRESS: 172.29.70.12, TUSK_ACCESS_TRUSTED_NETWORKS: *subnet}
    networks: {default: {ipv4_address: 172.29.70.12}}
    volumes: ["node2:/var/lib/tusk"]
  node3:
    <<: *node
    hostname: node3
    environment: {NODES: *nodes, NODE_ADDRESS: 172.29.70.13, TUSK_ACCESS_TRUSTED_NETWORKS: *subnet}
    networks: {default: {ipv4_address: 172.29.70.13}}
    volumes: ["node3:/var/lib/tusk"]

networks:
  default:
    ipam:
      config: [{subnet: *subnet}]

volumes:
  node1:
  node2:
  node3:
