# Nodes of a database other than dqlite, and the client that talks to them. Its folder names the packages.
ARG DEBIAN_RELEASE=trixie

FROM debian:${DEBIAN_RELEASE}-slim AS debian
# .ci/run finds the stages by this label, and gives the argument a new value so that no cached step is used.
LABEL dqlite-reliability.stage=true
ARG DQLITE_RELIABILITY_CACHE_KEY
# a mirror that lags behind may have expired package lists for sid
RUN echo 'Acquire::Check-Valid-Until "false";' > /etc/apt/apt.conf.d/lagging-mirror

FROM debian AS build
RUN apt-get update && apt-get install -y --no-install-recommends golang-go gcc libc6-dev
ARG BUILD_PACKAGES
RUN apt-get update && apt-get install -y --no-install-recommends ${BUILD_PACKAGES}
# compiles the packages that the client imports, so that a change of the client does not compile them again
ARG IMPORTS
RUN program=/root/go/src/dependencies && mkdir -p $program && cd $program && echo "module dependencies" > go.mod \
      && printf 'package main\nimport _ "%s"\nfunc main() {}\n' "$IMPORTS" > main.go \
      && GO111MODULE=off GOPATH=/root/go:/usr/share/gocode go build -trimpath -tags libsqlite3 -o /dev/null
COPY client /client
COPY databases /databases
ARG DATABASE
RUN DATABASE=${DATABASE} sh /client/build.sh /dqlite-client

FROM debian
ARG RUN_PACKAGES
RUN apt-get update && apt-get install -y --no-install-recommends ${RUN_PACKAGES} && rm -rf /var/lib/apt/lists/* /var/lib/postgresql/*/main
COPY --from=build /dqlite-client /usr/bin/dqlite-client
ENTRYPOINT ["dqlite-client"]
