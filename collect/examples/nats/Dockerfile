# Like the official image, this one has the server and no shell
FROM debian:trixie-slim AS debian
RUN apt-get update && apt-get install -y --no-install-recommends nats-server \
    && mkdir -p /out/data && cp "$(which nats-server)" /out/ \
    && for library in $(ldd /out/nats-server | grep -o '/[^ ]*'); do cp --parents -L "$library" /out; done

FROM scratch
COPY --from=debian --chown=65534 /out /
USER 65534
ENTRYPOINT ["/nats-server"]
