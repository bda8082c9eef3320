# A primary, two replicas and three sentinels
x-server: &server
  build: .
  restart: unless-stopped
  healthcheck: { test: [CMD, valkey-cli, ping], interval: 5s, retries: 6 }

x-sentinel: &sentinel
  build: .
  restart: unless-stopped
  # a sentinel keeps its state in its configuration file, so it needs a copy that it can write
  command: sh -c "test -f sentinel.conf || cp /etc/sentinel.conf .; exec valkey-server sentinel.conf --sentinel"
  volumes: ["./sentinel.conf:/etc/sentinel.conf:ro"]
  depends_on:
    valkey1: { condition: service_healthy }
    valkey2: { condition: service_healthy }
    valkey3: { condition: service_healthy }

services:
  valkey1:
    <<: *server
    command: valkey-server /etc/valkey.conf --replica-announce-ip valkey1
    ports: ["127.0.0.1:6379:6379"]
    volumes: ["./valkey.conf:/etc/valkey.conf:ro", "data1:/data"]
  valkey2:
    <<: *server
    command: valkey-server /etc/valkey.conf --replica-announce-ip valkey2 --replicaof valkey1 6379
    ports: ["127.0.0.1:6380:6379"]
    volumes: ["./valkey.conf:/etc/valkey.conf:ro", "data2:/data"]
    depends_on: [valkey1]
  valkey3:
    <<: *server
    command: valkey-server /etc/valkey.conf --replica-announce-ip valkey3 --replicaof valkey1 6379
    ports: ["127.0.0.1:6381:6379"]
    volumes: ["./valkey.conf:/etc/valkey.conf:ro", "data3:/data"]
    depends_on: [valkey1]
  sentinel1: *sentinel
  sentinel2: *sentinel
  sentinel3: *sentinel

volumes:
  data1:
  data2:
  data3:
