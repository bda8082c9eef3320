# One node that spreads its keys over four places: two volumes, a mounted folder, and /var/lib/store in the container's own layer.
services:
  store:
    image: dqlite-reliability/driver:trixie
    command: node /on-disks.mjs ${DEFECT}
    volumes: [./on-disks.mjs:/on-disks.mjs:ro, data:/data, /wal, ./mounted:/mounted]
volumes:
  data:
