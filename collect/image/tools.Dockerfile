# Images that run beside the nodes, so that nothing needs to be installed in them. They need neither Go nor dqlite.
#   docker build -f collect/image/tools.Dockerfile --target driver --build-arg DEBIAN_RELEASE=trixie collect
ARG DEBIAN_RELEASE=trixie

# This stage is the same as in Dockerfile, so Docker builds it only once.
FROM debian:${DEBIAN_RELEASE}-slim AS debian
LABEL dqlite-reliability.stage=true
ARG DQLITE_RELIABILITY_CACHE_KEY
RUN echo 'Acquire::Check-Valid-Until "false";' > /etc/apt/apt.conf.d/lagging-mirror

FROM debian AS build-nfq-delay
RUN apt-get update && apt-get install -y --no-install-recommends gcc libc6-dev libnetfilter-queue-dev
COPY image/nfq-delay.c /
RUN gcc -O2 -Wall -Wextra -Werror -o /nfq-delay /nfq-delay.c -lnetfilter_queue

FROM build-nfq-delay AS build-delay-flushes
RUN apt-get update && apt-get install -y --no-install-recommends libfuse3-dev
COPY image/delay-flushes.c /
# static, because the name of the library's package differs between releases
RUN gcc -O2 -Wall -Werror -static -D_FILE_OFFSET_BITS=64 -I/usr/include/fuse3 -o /delay-flushes /delay-flushes.c -lfuse3 -lpthread

# Tools for faults of networks and disks.
FROM debian AS network-tools
RUN apt-get update && apt-get install -y --no-install-recommends e2fsprogs iproute2 iptables iputils-ping libnetfilter-queue1 mount procps strace
COPY --from=build-nfq-delay /nfq-delay /usr/bin/nfq-delay
COPY --from=build-delay-flushes /delay-flushes /usr/bin/delay-flushes

# Runs the TypeScript file of a user's stack.
FROM network-tools AS driver
RUN apt-get update && apt-get install -y --no-install-recommends ca-certificates nodejs && rm -rf /var/lib/apt/lists/*
