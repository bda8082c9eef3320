# Replaces Debian's dqlite in an image of this project by the user's own. own-build.ts packs the context.
ARG DEBIAN_RELEASE
ARG IMAGE

FROM debian:${DEBIAN_RELEASE}-slim AS build
# .ci/run finds the stages by this label, and gives the argument a new value so that no cached step is used.
LABEL dqlite-reliability.stage=true
ARG DQLITE_RELIABILITY_CACHE_KEY
RUN apt-get -o Acquire::Check-Valid-Until=false update && apt-get install -y --no-install-recommends \
      autoconf automake libtool make gcc libc6-dev pkg-config libuv1-dev liblz4-dev libsqlite3-dev
COPY build-dqlite.sh /
COPY source /source
RUN sh /build-dqlite.sh /source /built

FROM ${IMAGE}
COPY --from=build /built /
