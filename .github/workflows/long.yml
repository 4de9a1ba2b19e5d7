# Runs each part of scripts/long once a week, or on request. See docs/maintainers/checks.md.
name: Long checks

on:
  schedule:
    - cron: "17 3 * * 0"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    outputs:
      parts: ${{ steps.list.outputs.parts }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - id: list
        run: echo "parts=$(scripts/long --list | jq -Rnc '[inputs]')" >>"$GITHUB_OUTPUT"

  part:
    needs: list
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.list.outputs.parts) }}
    runs-on: ubuntu-latest
    timeout-minutes: 60
    container: # the parts install Debian's packages as root
      image: golang:1.27-bookworm
      options: --init # reaps the processes that tests kill
    env:
      LANG: C.UTF-8
      PART: ${{ matrix.part }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v2 # some servers come from conda-forge, too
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
      - run: scripts/long "$PART"
