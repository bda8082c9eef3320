FROM debian:trixie-slim
RUN apt-get update && apt-get install -y --no-install-recommends mariadb-server galera-4 rsync \
    && rm -rf /var/lib/apt/lists/* /var/lib/mysql/* \
    && mariadb-install-db --user=mysql --innodb-log-file-size=8M --skip-test-db && install -d -o mysql /run/mysqld
RUN ln -s /config/galera.cnf /etc/mysql/mariadb.conf.d/99-galera.cnf
USER mysql
