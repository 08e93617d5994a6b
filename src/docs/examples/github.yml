# GitHub Actions workflow for stretchc. Copy it to .github/workflows, then:
#   - Replace OWNER and VERSION with the owner and a tag or commit of the stretchc repository.
#   - Set the paths of your topologies, and their password variables. Without a staging cluster, delete the jobs
#     `review-staging` and `staging`, and the line `needs: staging`.
#   - Add required reviewers to the environment `production`. They see the plan in the run summary.
#   - Limit the environments `staging`, `production` and `production-read` to the main branch, and give each the secrets below.
#     SSH_KEY and SSH_KNOWN_HOSTS are for a `lifecycle` that uses SSH; omit them if the runner has its own.
#   - Make `review` and `review-staging` required status checks, so that an unacknowledged critical change cannot be merged.
#   - Run the jobs staging, plan, apply and drift on runners that can reach the cluster.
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

  review-staging:
    if: github.event_name == 'pull_request'
    runs-on: ubuntu-latest
    permissions: { contents: read, pull-requests: write }
    steps:
      - uses: actions/checkout@v4
        with: { fetch-depth: 2 }
      - uses: OWNER/stretchc/.github/actions/stretchc@VERSION
        with: { do: review, topology: topologies/staging.yaml }

  staging: # gets each merge first, without an approval
    if: github.event_name == 'push'
    runs-on: ubuntu-latest
    environment: staging
    concurrency: { group: staging, queue: max }
    permissions: { contents: write }
    steps:
      - uses: actions/checkout@v4
        with: { fetch-depth: 0 }
      - id: plan
        uses: OWNER/stretchc/.github/actions/stretchc@VERSION
        with:
          do: plan
          topology: topologies/staging.yaml
          ssh-key: ${{ secrets.SSH_KEY }}
          ssh-known-hosts: ${{ secrets.SSH_KNOWN_HOSTS }}
        env:
          NATS_ADMIN_PASSWORD: ${{ secrets.NATS_ADMIN_PASSWORD }}
          NATS_APP_PASSWORD: ${{ secrets.NATS_APP_PASSWORD }}
      - if: steps.plan.outputs.changes == 'true'
        uses: OWNER/stretchc/.github/actions/stretchc@VERSION
        with:
          do: apply
          topology: topologies/staging.yaml
          approve: ${{ steps.plan.outputs.plan-id }}
          ssh-key: ${{ secrets.SSH_KEY }}
          ssh-known-hosts: ${{ secrets.SSH_KNOWN_HOSTS }}
        env:
          NATS_ADMIN_PASSWORD: ${{ secrets.NATS_ADMIN_PASSWORD }}
          NATS_APP_PASSWORD: ${{ secrets.NATS_APP_PASSWORD }}

  plan: # a manual run, such as a failover, skips staging
    needs: staging
    if: github.event_name == 'push' && success() || github.event_name == 'workflow_dispatch' && !cancelled()
    runs-on: ubuntu-latest
    environment: production-read
    permissions: { contents: read }
    outputs:
      changes: ${{ steps.plan.outputs.changes }}
      plan-id: ${{ steps.plan.outputs.plan-id }}
    steps:
      - uses: actions/checkout@v4
        with: { fetch-depth: 0 }
      - id: plan
        uses: OWNER/stretchc/.github/actions/stretchc@VERSION
        with:
          do: plan
          topology: topologies/prod.yaml
          lost: ${{ inputs.lost }}
          ssh-key: ${{ secrets.SSH_KEY }}
          ssh-known-hosts: ${{ secrets.SSH_KNOWN_HOSTS }}
        env: # The system user is enough to plan. With the other passwords, plan also compares configuration digests.
          NATS_ADMIN_PASSWORD: ${{ secrets.NATS_ADMIN_PASSWORD }}
          NATS_APP_PASSWORD: ${{ secrets.NATS_APP_PASSWORD }}
      - uses: actions/upload-artifact@v4
        with: { name: plan, path: plan.yaml, overwrite: true }

  apply: # re-run this job to resume after a failure or cancellation
    needs: plan
    if: needs.plan.outputs.changes == 'true' && !failure() && !cancelled() # also if staging was skipped
    runs-on: ubuntu-latest
    environment: production
    concurrency: { group: production, queue: max } # without the queue, a push would cancel a waiting failover
    permissions: { contents: write } # to record the applied revision under refs/stretchc
    steps:
      - uses: actions/checkout@v4
      - uses: actions/download-artifact@v4
        with: { name: plan }
      - uses: OWNER/stretchc/.github/actions/stretchc@VERSION
        with:
          do: apply
          topology: topologies/prod.yaml
          approve: ${{ needs.plan.outputs.plan-id }}
          lost: ${{ inputs.lost }}
          reason: ${{ inputs.reason }}
          ssh-key: ${{ secrets.SSH_KEY }}
          ssh-known-hosts: ${{ secrets.SSH_KNOWN_HOSTS }}
        env: # the system user, and a user of each account whose streams change
          NATS_ADMIN_PASSWORD: ${{ secrets.NATS_ADMIN_PASSWORD }}
          NATS_APP_PASSWORD: ${{ secrets.NATS_APP_PASSWORD }}

  drift:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-latest
    environment: production-read
    permissions: { contents: read }
    steps:
      - uses: actions/checkout@v4
      - uses: OWNER/stretchc/.github/actions/stretchc@VERSION
        with:
          do: drift
          topology: topologies/prod.yaml
          ssh-key: ${{ secrets.SSH_KEY }}
          ssh-known-hosts: ${{ secrets.SSH_KNOWN_HOSTS }}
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
