name: test
on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 3 * * 1'
  workflow_dispatch:
concurrency:
  group: test-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
permissions:
  contents: read
# Jobs with continue-on-error run on platforms that docs/reference/limits.md lists as untested. Remove it once they have passed.
jobs:
  lint:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm run lint
  tests:
    runs-on: ubuntu-latest
    timeout-minutes: 40
    strategy:
      fail-fast: false
      matrix:
        kind: [unit, frames, slow, timers, scaled, smoke, cells, kernel, linux, command, committed, browser, pandas, latex, attached, process, shipped]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm run build # installs as the user who has the cache
      - run: sudo --preserve-env=PATH npm test -- --kind ${{ matrix.kind }}
  # the runner's user is in the group docker, which is all that a Compose cluster may need
  docker-user:
    continue-on-error: true
    runs-on: ubuntu-latest
    timeout-minutes: 40
    strategy:
      fail-fast: false
      matrix:
        kind: [compose, cluster, timed, database]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm test -- --kind ${{ matrix.kind }}
  # simulated hosts need root
  machines:
    continue-on-error: true
    runs-on: ubuntu-latest
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm run build # installs as the user who has the cache
      - run: sudo --preserve-env=PATH npm test -- --kind machines
  # the commands of the README, without root
  laptop:
    continue-on-error: ${{ matrix.os != 'ubuntu-latest' }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm run figures
      - run: npm test
      - run: npm test -- --kind slow
      - run: npm test -- --kind timers
      - run: npm test -- --kind scaled
      - run: npm test -- --kind cells
  # a cluster that its owner runs needs no Docker, no root and no /proc
  macos:
    continue-on-error: true
    runs-on: macos-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm test -- --kind attached
  long-files:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 10
    outputs:
      files: ${{ steps.list.outputs.files }}
    steps:
      - uses: actions/checkout@v7
      - id: list
        run: echo "files=$(git ls-files '*.long.test.ts' '*.scaled.*test.ts' | jq -Rnc '[inputs]')" >> "$GITHUB_OUTPUT"
  # each file has a machine to itself
  long:
    needs: long-files
    runs-on: ubuntu-latest
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        file: ${{ fromJSON(needs.long-files.outputs.files) }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm run build # installs as the user who has the cache
      - run: sudo --preserve-env=PATH npm test -- --kind long "$FILE"
        env:
          FILE: ${{ matrix.file }}
  reproduce:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm run reproduce
      - run: node .ci/reproduced.mjs
      - uses: actions/upload-artifact@v7
        with:
          name: quick
          path: |
            data/quick
            figures/quick
