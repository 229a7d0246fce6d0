# This workflow passes actionlint, but has never run on GitHub.
name: Test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    # Several times what a shard needs, because no budget cuts it short.
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6]
    # The tests install Debian packages as root, and start SSH hosts in namespaces and cgroups of their own.
    container:
      image: node:20-bookworm
      # --init reaps orphaned processes. The hosts inherit the limit on open files, and cannot raise it.
      options: --privileged --init --shm-size 1g --ulimit nofile=1048576:1048576
      # Each host is an overlay, which cannot keep its files on the container's own overlay.
      volumes:
        - sandbox:/var/tmp
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # The check installs SeaweedFS and the release's Node.js with micromamba, and all other programs with apt.
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      # Without --strict, the job would pass even if the hosts could not start.
      - run: npm test -- --all --core --strict --shard ${{ matrix.shard }}/${{ strategy.job-total }}
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: test-results-${{ matrix.shard }}
          path: test-results
          retention-days: 7
