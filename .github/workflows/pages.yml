# Publishes the page of the comparison. In the repository's settings, the source of Pages must be "GitHub Actions".
name: pages
on:
  push:
    branches: [main]
  workflow_dispatch:
env:
  COMPARISON: data/shipped/failover
permissions:
  contents: read
concurrency:
  group: pages
jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: mkdir site && npm run report -- --data "$COMPARISON" --out site/index.html
      - uses: actions/upload-pages-artifact@v5
        with:
          path: site
  deploy:
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
