FROM debian:trixie-slim
# The package would make a database cluster of its own, which Patroni does not need.
RUN mkdir -p /etc/postgresql-common/createcluster.d \
 && echo 'create_main_cluster = false' > /etc/postgresql-common/createcluster.d/no-cluster.conf \
 && apt-get update \
 && apt-get install -y --no-install-recommends postgresql patroni python3-etcd python3-psycopg2 etcd-server curl \
 && rm -rf /var/lib/apt/lists/*
RUN install -d -o postgres -g postgres /data /results
ENV PATH=/usr/lib/postgresql/17/bin:$PATH
USER postgres
