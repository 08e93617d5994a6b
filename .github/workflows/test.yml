# Runs the gate for each change. Every night, and on request before a release, it runs all parts of -Pall.
name: test
on:
  pull_request:
  push: { branches: [main] }
  schedule: [{ cron: "0 1 * * *" }]
  workflow_dispatch:
permissions: { contents: read }

jobs:
  select:
    runs-on: ubuntu-24.04
    outputs:
      parts: ${{ steps.list.outputs.parts }}
    steps:
      - uses: actions/checkout@v4
      - id: list
        run: |
          case $GITHUB_EVENT_NAME in
            pull_request | push) parts=gate ;;
            *) parts=$(.ci/part --list) ;;
          esac
          echo "parts=$(jq -Rnc '[inputs]' <<<"$parts")" >>"$GITHUB_OUTPUT"

  part:
    needs: select
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions: { contents: write } # to record the result under refs/tested
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.select.outputs.parts) }}
    env:
      PART: ${{ matrix.part }}
      NATS_HELM_CHART: ${{ github.workspace }}/chart/helm/charts/nats
    defaults:
      run: { working-directory: stretchc }
    steps:
      - uses: actions/checkout@v4
        with: { path: stretchc, fetch-depth: 0, persist-credentials: false }
      - uses: actions/checkout@v4
        with: { path: chart, repository: nats-io/k8s, ref: nats-2.14.2, persist-credentials: false }
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: | # the last one builds; the part `unit` also tests on the first
            25
            17
      - uses: actions/setup-go@v5
        with: { go-version: stable, cache: false }
      - uses: mamba-org/setup-micromamba@v2
      - name: Run the part, as root because of its hosts and namespaces
        run: sudo --preserve-env=JAVA_HOME,NATS_HELM_CHART env "PATH=$PATH" .ci/part "$PART"
      - name: Record the result
        if: github.event_name != 'pull_request'
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          ref=refs/tested/$GITHUB_SHA/$PART
          git show-ref --verify --quiet "$ref"
          gh auth setup-git
          git push origin "$ref"
      - name: Collect the logs of the servers
        if: failure()
        run: sudo find /tmp/junit* target -name '*.log' -o -path '*/driver-transcripts/*' -type f | sudo tar -czf ../logs.tar.gz -T -
      - uses: actions/upload-artifact@v4
        if: failure()
        with: { name: "logs-${{ matrix.part }}", path: logs.tar.gz }
