# Runs one command in a checkout on Debian 12. The other workflows call it.
name: Debian
on:
  workflow_call:
    inputs:
      command: {type: string, required: true}
      artifact-name: {type: string, required: true}
      artifact-path: {type: string, default: build/logs}
      save-cache: {type: boolean, default: false}
      full-suites: {type: boolean, default: false}
permissions:
  contents: read
jobs:
  run:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    container:
      image: debian:12
      # The suites create namespaces and FUSE mounts, and need an init process that reaps the daemons that they kill.
      options: --privileged --init
    env:
      LANG: C.UTF-8
      CCACHE_MAXSIZE: 2G
    steps:
      - run: apt-get update && apt-get install --yes --no-install-recommends bzip2 ca-certificates git procps python3 zstd
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0  # The lint and the upgrade tests read earlier commits.
          persist-credentials: false
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - name: Install a Go that can build Google's Bigtable client
        if: inputs.full-suites
        uses: actions/setup-go@v5
        with: {go-version: stable, cache: false}
      - name: Install micromamba, which provides MySQL
        if: inputs.full-suites
        uses: mamba-org/setup-micromamba@v2
        with: {init-shell: none}
      - uses: actions/cache/restore@v4
        with:
          path: ~/.cache
          key: debian-12-${{ github.sha }}
          restore-keys: debian-12-
      - name: ${{ inputs.command }}
        run: bash -c "$COMMAND"
        env:
          COMMAND: ${{ inputs.command }}
      - if: inputs.save-cache && !cancelled()
        uses: actions/cache/save@v4
        with:
          path: ~/.cache
          key: debian-12-${{ github.sha }}
      - if: always()
        uses: actions/upload-artifact@v4
        with:
          name: ${{ inputs.artifact-name }}
          path: ${{ inputs.artifact-path }}
