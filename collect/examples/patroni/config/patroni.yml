scope: main
restapi: { listen: "0.0.0.0:8008" }
etcd3: { hosts: ["etcd:2379"] }
bootstrap:
  dcs:
    # shorter than the defaults of 30, 10 and 10 s. Patroni allows no ttl below 20 s
    ttl: 20
    loop_wait: 2
    retry_timeout: 5
    postgresql:
      use_pg_rewind: true
      pg_hba:
        - local all all trust
        - host replication replicator all scram-sha-256
        - host all all all scram-sha-256
  initdb: [{ encoding: UTF8 }, data-checksums]
postgresql:
  listen: 0.0.0.0:5432
  data_dir: /data/postgres
  pgpass: /tmp/pgpass
  basebackup: [{ checkpoint: fast }]
  authentication:
    superuser: { username: postgres }
    replication: { username: replicator }
  parameters: { unix_socket_directories: /tmp }
