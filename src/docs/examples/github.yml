# GitHub Actions workflow for stretchc. Copy it to .github/workflows, then:
#   - Replace OWNER and VERSION with the owner and a tag or commit of the stretchc repository.
#   - Set the path of your topology, and its password variables.
#   - Add required reviewers to the environment `production`. They see the plan in the run summary.
#   - Make `review` a required status check, so that an unacknowledged critical change cannot be merged.
#   - Run the jobs plan, apply and drift on runners that can reach the cluster.
on:
  pull_request: { types: [opened, synchronize, reopened, edited] } # the description holds acknowledgements
  push: { branches: [main] }
  schedule: [{ cron: "0 3 * * *" }]
  workflow_dispatch:
    inputs:
      lost: { description: "For a failover: the site to declare permanently lost" }
      reason: { description: "For a failover: how you confirmed that the site is down and fenced" }
permissions: {}

jobs:
  review: # needs no cluster credentials
    if: github.event_name == 'pull_request'
    runs-on: ubuntu-latest
    permissions: { contents: read, pull-requests: write, security-events: write }
    steps:
      - uses: actions/checkout@v4
        with: { fetch-depth: 2 }
      - uses: OWNER/stretchc/.github/actions/stretchc@VERSION
        with: { do: review, topology: topologies/prod.yaml }
      # A private repository needs a licence for code scanning, and the permission `actions: read`.
      - uses: github/codeql-action/upload-sarif@v4
        if: always() && !github.event.repository.private
        with: { sarif_file: stretchc.sarif }

  plan:
    if: github.event_name == 'push' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    permissions: { contents: read }
    outputs:
      changes: ${{ steps.plan.outputs.changes }}
      plan-id: ${{ steps.plan.outputs.plan-id }}
    steps:
      - uses: actions/checkout@v4
        with: { fetch-depth: 0 }
      - id: plan
        uses: OWNER/stretchc/.github/actions/stretchc@VERSION
        with: { do: plan, topology: topologies/prod.yaml, lost: "${{ inputs.lost }}" }
        env: # The system user is enough to plan. With the other passwords, plan also compares configuration digests.
          NATS_ADMIN_PASSWORD: ${{ secrets.NATS_ADMIN_PASSWORD }}
          NATS_APP_PASSWORD: ${{ secrets.NATS_APP_PASSWORD }}
      - uses: actions/upload-artifact@v4
        with: { name: plan, path: plan.yaml, overwrite: true }

  apply: # re-run this job to resume after a failure or cancellation
    needs: plan
    if: needs.plan.outputs.changes == 'true'
    runs-on: ubuntu-latest
    environment: production
    concurrency: production
    permissions: { contents: write } # to record the applied revision under refs/stretchc
    steps:
      - uses: actions/checkout@v4
      - uses: actions/download-artifact@v4
        with: { name: plan }
      - name: Install the SSH key for the `lifecycle` commands (omit if the runner has one)
        env: # secrets of the environment `production`
          SSH_KEY: ${{ secrets.SSH_KEY }}
          SSH_KNOWN_HOSTS: ${{ secrets.SSH_KNOWN_HOSTS }}
        run: |
          umask 077
          set -o noclobber # never replace a key of a self-hosted runner
          mkdir -p ~/.ssh
          printf '%s\n' "$SSH_KEY" > ~/.ssh/id_ed25519
          printf '%s\n' "$SSH_KNOWN_HOSTS" >> ~/.ssh/known_hosts
      - uses: OWNER/stretchc/.github/actions/stretchc@VERSION
        with:
          do: apply
          topology: topologies/prod.yaml
          approve: ${{ needs.plan.outputs.plan-id }}
          lost: ${{ inputs.lost }}
          reason: ${{ inputs.reason }}
        env: # the system user, and a user of each account whose streams change
          NATS_ADMIN_PASSWORD: ${{ secrets.NATS_ADMIN_PASSWORD }}
          NATS_APP_PASSWORD: ${{ secrets.NATS_APP_PASSWORD }}

  drift:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-latest
    permissions: { contents: read }
    steps:
      - uses: actions/checkout@v4
      - uses: OWNER/stretchc/.github/actions/stretchc@VERSION
        with: { do: drift, topology: topologies/prod.yaml }
        env:
          NATS_ADMIN_PASSWORD: ${{ secrets.NATS_ADMIN_PASSWORD }}
          NATS_APP_PASSWORD: ${{ secrets.NATS_APP_PASSWORD }}

  drill: # starts its own servers on the runner, and needs no credentials
    if: github.event_name == 'schedule'
    runs-on: ubuntu-latest
    permissions: { contents: read }
    steps:
      - uses: actions/checkout@v4
      - uses: OWNER/stretchc/.github/actions/stretchc@VERSION
        with: { do: drill, topology: topologies/prod.yaml }
