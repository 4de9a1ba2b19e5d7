# Checks every change, publishes the site from main, and releases tags. See docs/maintainers/releasing.md.
name: CI

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  check:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container: # .ci/run installs Debian's packages as root
      image: golang:1.27-bookworm
      options: --init # reaps the processes that tests kill
    env:
      LANG: C.UTF-8
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v2
        with:
          environment-file: .ci/toolchains.yml
          micromamba-root-path: /opt/micromamba
          init-shell: none
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3
      - name: Put the toolchains on PATH
        run: echo /opt/micromamba/envs/toolchains/bin >>"$GITHUB_PATH"
      - name: Trust the checkout, which belongs to the runner's user
        run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run

  site:
    needs: check
    if: github.ref == 'refs/heads/main'
    runs-on: ubuntu-latest
    timeout-minutes: 30
    permissions:
      contents: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version-file: go.mod
      - run: go run . export --site dist/site
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist/site
      - id: deploy
        uses: actions/deploy-pages@v5

  release:
    needs: check
    if: github.ref_type == 'tag'
    runs-on: ubuntu-latest
    timeout-minutes: 90
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # Go derives the version from the tags
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version-file: go.mod
          cache: false
      - run: scripts/release dist
      - name: Check that the program runs and reports the tag
        run: |
          name=lockstep-$GITHUB_REF_NAME-linux-amd64
          tar -C "$RUNNER_TEMP" -xzf "dist/$name.tar.gz"
          "$RUNNER_TEMP/$name/lockstep" version | grep -F "lockstep $GITHUB_REF_NAME,"
      - name: Publish the archives
        env:
          GH_TOKEN: ${{ github.token }}
          PRERELEASE: ${{ contains(github.ref_name, '-') }}
        run: gh release create "$GITHUB_REF_NAME" dist/* --verify-tag --generate-notes --prerelease="$PRERELEASE"
