# Images for the nodes and the load: Debian's benchmark, its variant for the 2022 evaluation, and this project's
# client.
#   docker build -f collect/image/Dockerfile --target kvreadwrite --build-arg DEBIAN_RELEASE=trixie collect
# Docker's older builder builds all stages above the target, so the stages that are used most come first.
# Each step that installs also updates: a cached list names versions that Debian has removed since.
ARG DEBIAN_RELEASE=trixie

FROM debian:${DEBIAN_RELEASE}-slim AS debian
# .ci/run finds the stages by this label, and gives the argument a new value so that no cached step is used.
LABEL dqlite-reliability.stage=true
ARG DQLITE_RELIABILITY_CACHE_KEY
# a mirror that lags behind may have expired package lists for sid
RUN echo 'Acquire::Check-Valid-Until "false";' > /etc/apt/apt.conf.d/lagging-mirror

FROM debian AS kvreadwrite
RUN apt-get update && apt-get install -y --no-install-recommends go-dqlite && rm -rf /var/lib/apt/lists/*
ENTRYPOINT ["dqlite-benchmark"]

FROM debian AS go
# The next step is the same in databases/Dockerfile, so Docker makes it only once.
RUN apt-get update && apt-get install -y --no-install-recommends golang-go gcc libc6-dev
RUN apt-get update && apt-get install -y --no-install-recommends libdqlite-dev libsqlite3-dev \
      golang-github-canonical-go-dqlite-dev golang-github-pkg-errors-dev golang-github-spf13-cobra-dev

# This project's client, which is also the program of the nodes that it talks to.
FROM go AS build-client
COPY client /client
COPY databases/dqlite /databases/dqlite
RUN GOCACHE=/tmp/cache sh /client/build.sh /dqlite-client && rm -r /tmp/cache

FROM kvreadwrite AS client
COPY --from=build-client /dqlite-client /usr/bin/dqlite-client
ENTRYPOINT ["dqlite-client"]

# The benchmark of the 2022 evaluation: each worker writes 100 keys and then only reads.
FROM go AS build-2022
COPY image/build-2022.sh /
RUN GOPATH=/go sh /build-2022.sh /dqlite-benchmark

FROM kvreadwrite AS write100-then-read
COPY --from=build-2022 /dqlite-benchmark /usr/bin/dqlite-benchmark
