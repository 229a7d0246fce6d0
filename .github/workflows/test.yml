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
    timeout-minutes: 30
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
      # Without --strict, the job would pass even if the hosts could not start.
      - run: npm test -- --strict
