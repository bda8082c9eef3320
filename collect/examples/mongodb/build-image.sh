#!/bin/sh
# Makes the image mongodb-from-conda, for a machine that cannot pull the official image. Then set MONGO_IMAGE=mongodb-from-conda.
# It needs micromamba. Or give it the folder of a conda environment that has the package mongodb.
set -eu
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
conda=${1:-$work/conda}
[ $# -gt 0 ] || micromamba create --yes --prefix "$conda" --override-channels --channel conda-forge 'mongodb=8'
conda=$(cd "$conda" && pwd -P)

mkdir -p "$work/image/mongodb/bin" "$work/image/mongodb/lib"
cp "$conda/bin/mongod" "$work/image/mongodb/bin/"
ldd "$conda/bin/mongod" | sed -n 's/.* => \(.*\) (0x.*/\1/p' | grep -F "$conda/" | while read -r library; do
  cp -L "$library" "$work/image/mongodb/lib/"
done
cat > "$work/image/Dockerfile" <<'END'
FROM debian:trixie-slim
COPY mongodb /opt/mongodb
RUN mkdir -p /data/db
ENV PATH=/opt/mongodb/bin:$PATH
END
docker build --tag mongodb-from-conda "$work/image"
