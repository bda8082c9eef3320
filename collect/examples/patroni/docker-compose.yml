# Three PostgreSQL servers under Patroni, which keeps its state in etcd, and two loads for them
x-postgres: &postgres
  build: .
  restart: unless-stopped
  init: true
  entrypoint: [sh, /config/patroni.sh]
  environment:
    PATRONI_SUPERUSER_PASSWORD: ${PASSWORD:-change-me}
    PATRONI_REPLICATION_PASSWORD: ${PASSWORD:-change-me}
  # healthy is the primary, or a replica that streams from it
  healthcheck:
    test: curl -fsS localhost:8008/patroni | grep -Eq '"role":."primary"|"replication_state":."streaming"'
    interval: 2s
    retries: 60
  depends_on: [etcd]

x-client: &client
  build: .
  profiles: [load]
  environment:
    # libpq tries the hosts in turn, until one takes writes
    PGDATABASE: host=pg1,pg2,pg3 dbname=postgres target_session_attrs=read-write connect_timeout=2 tcp_user_timeout=5000 keepalives_idle=2 keepalives_interval=1
    PGPASSWORD: ${PASSWORD:-change-me}

services:
  etcd:
    build: .
    command: etcd --data-dir /data/etcd --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://etcd:2379
    volumes: ["etcd:/data"]
  pg1:
    <<: *postgres
    command: [pg1]
    volumes: ["./config:/config:ro", "data1:/data"]
  pg2:
    <<: *postgres
    command: [pg2]
    volumes: ["./config:/config:ro", "data2:/data"]
  pg3:
    <<: *postgres
    command: [pg3]
    volumes: ["./config:/config:ro", "data3:/data"]
  tables:
    <<: *client
    command: [sh, -c, 'until pgbench --initialize --quiet "$$PGDATABASE"; do sleep 1; done']
  pgbench:
    <<: *client
    command: [sh, /config/pgbench.sh]
    volumes: ["./config:/config:ro"]
    depends_on:
      tables: { condition: service_completed_successfully }
  python:
    <<: *client
    command: [python3, /config/load.py]
    volumes: ["./config:/config:ro"]

volumes:
  etcd:
  data1:
  data2:
  data3:
