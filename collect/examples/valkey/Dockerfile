FROM debian:trixie-slim
RUN apt-get update && apt-get install -y --no-install-recommends valkey-server && rm -rf /var/lib/apt/lists/* \
    && install -d -o valkey /data
USER valkey
WORKDIR /data
