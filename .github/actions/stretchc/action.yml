name: stretchc
description: Review, plan and apply changes of a stretched NATS JetStream cluster
inputs:
  do:
    description: The command to run, one of review, plan, apply, drift or drill
    required: true
  topology:
    description: Path of the topology file
    required: true
  base:
    description: >-
      Git revision to compare with, which must be in the checkout. Defaults to the target branch for `review`, and to
      the last applied revision for `plan`.
    default: ""
  plan:
    description: Plan file that `plan` writes and `apply` reads
    default: plan.yaml
  approve:
    description: Id of the approved plan; `apply` refuses any other plan
    default: ""
  lost:
    description: For a failover, the site to declare permanently lost; pass it to both `plan` and `apply`
    default: ""
  reason:
    description: For `apply` of a failover, how you confirmed that the site is down and fenced
    default: ""
  options:
    description: Additional options for `stretchc apply`, separated by spaces
    default: ""
  ssh-key:
    description: Private key with which `plan`, `apply` and `drift` reach the hosts; omit it if the runner has one
    default: ""
  ssh-known-hosts:
    description: Public keys of the hosts, in the format of `known_hosts`
    default: ""
  token:
    description: Token that `review` uses to read the pull request description and to post its comment
    default: ${{ github.token }}
outputs:
  changes:
    description: After `plan`, true if the plan has changes
    value: ${{ steps.plan.outputs.changes }}
  plan-id:
    description: After `plan`, the id to approve
    value: ${{ steps.plan.outputs.plan-id }}
runs:
  using: composite
  steps:
    - name: Find stretchc, or build it from this action (needs Java and Maven)
      shell: bash
      run: command -v stretchc || echo "$GITHUB_ACTION_PATH/../../.." >> "$GITHUB_PATH"

    - name: Determine the Git ref of the last applied revision
      id: applied
      shell: bash
      env:
        TOPOLOGY: ${{ inputs.topology }}
      run: echo "ref=refs/stretchc/applied/${TOPOLOGY//[^A-Za-z0-9_]/-}" >> "$GITHUB_OUTPUT"

    - name: Validate
      if: inputs.do == 'review'
      shell: bash
      env:
        TOPOLOGY: ${{ inputs.topology }}
      run: |
        stretchc validate "$TOPOLOGY" --format sarif > stretchc.sarif || true
        stretchc validate "$TOPOLOGY" --format github

    - name: Post or update the pull request comment
      if: inputs.do == 'review'
      shell: bash
      env:
        TOPOLOGY: ${{ inputs.topology }}
        BASE: ${{ inputs.base || 'HEAD^1' }} # a pull request is checked out as a merge into its target
        TOKEN: ${{ inputs.token }}
        PULL: ${{ github.event.pull_request.number }}
      run: |
        if ! git cat-file -e "$BASE^{commit}" 2> /dev/null; then
          echo "::error::The change cannot be reviewed, because its base revision is missing. Check out with 'fetch-depth: 2'."
          exit 1
        fi
        api() { curl -fsS -H "Authorization: Bearer $TOKEN" "$@"; }
        # Read the current description, so that a re-run sees a new acknowledgement.
        description="$RUNNER_TEMP/stretchc-description.md"
        api "$GITHUB_API_URL/repos/$GITHUB_REPOSITORY/pulls/$PULL" | jq -r '.body? // ""' > "$description"
        mark="<!-- stretchc $TOPOLOGY -->"
        echo "$mark" > stretchc.md
        if git cat-file -e "$BASE:$TOPOLOGY" 2> /dev/null; then
          stretchc diff "git:$BASE:$TOPOLOGY" "$TOPOLOGY" --format markdown --fail-on-critical \
            --acknowledge-from "$description" >> stretchc.md || [ $? = 4 ] # the next step fails the check
        else
          stretchc simulate "$TOPOLOGY" --format markdown >> stretchc.md
        fi
        issues="$GITHUB_API_URL/repos/$GITHUB_REPOSITORY/issues"
        # A personal token comments as its user. The workflow token has no user, and comments as a bot.
        me=$(api "$GITHUB_API_URL/user" 2> /dev/null | jq .id) || me=null
        id= page=1
        while [ -z "$id" ]; do
          comments=$(api "$issues/$PULL/comments?per_page=100&page=$page")
          if [ "$(jq length <<< "$comments")" = 0 ]; then break; fi
          id=$(jq -r --arg mark "$mark" --argjson me "$me" 'map(select((.body | startswith($mark))
            and (if $me then .user.id == $me else .user.type == "Bot" end)))[0].id // empty' <<< "$comments")
          page=$((page + 1))
        done
        jq -n --rawfile body stretchc.md '{$body}' |
          if [ -n "$id" ]; then api -X PATCH -d @- "$issues/comments/$id"; else api -d @- "$issues/$PULL/comments"; fi > /dev/null

    - name: Fail on destructive changes and lost fault tolerance, unless acknowledged
      if: inputs.do == 'review'
      shell: bash
      env:
        TOPOLOGY: ${{ inputs.topology }}
        BASE: ${{ inputs.base || 'HEAD^1' }}
      run: |
        if git cat-file -e "$BASE:$TOPOLOGY" 2> /dev/null; then
          stretchc diff "git:$BASE:$TOPOLOGY" "$TOPOLOGY" --format github --fail-on-critical \
            --acknowledge-from "$RUNNER_TEMP/stretchc-description.md"
        fi

    - name: Check that the committed configurations are up to date
      if: inputs.do == 'review'
      shell: bash
      env:
        TOPOLOGY: ${{ inputs.topology }}
      run: |
        if [ -d out ]; then stretchc compile "$TOPOLOGY" --check; fi

    - name: Plan
      id: plan
      if: inputs.do == 'plan'
      shell: bash
      env:
        TOPOLOGY: ${{ inputs.topology }}
        BASE: ${{ inputs.base }}
        PLAN: ${{ inputs.plan }}
        LOST: ${{ inputs.lost }}
        APPLIED: ${{ steps.applied.outputs.ref }}
        BEFORE: ${{ github.event.before }}
        SSH_KEY: ${{ inputs.ssh-key }}
        SSH_KNOWN_HOSTS: ${{ inputs.ssh-known-hosts }}
      run: |
        source "$GITHUB_ACTION_PATH/ssh-agent.sh"
        # Use the last applied revision, or else the branch before this push. plan verifies it against the servers.
        if [ -z "$BASE" ] && [ -z "$LOST" ]; then
          recorded=$(git ls-remote origin "$APPLIED")
          if [ -n "$recorded" ]; then
            git fetch -q origin "$APPLIED"
            BASE=$(git rev-parse --short FETCH_HEAD)
          elif [ -n "$BEFORE" ] && git cat-file -e "$BEFORE:$TOPOLOGY" 2> /dev/null; then
            BASE=$BEFORE
          fi
        fi
        code=0
        stretchc plan "$TOPOLOGY" ${BASE:+--from "git:$BASE:$TOPOLOGY"} ${LOST:+--lost "$LOST"} \
          -o "$PLAN" --detailed-exitcode 2>&1 | tee "$RUNNER_TEMP/stretchc-plan.log" || code=$?
        sed 's/^/    /' "$RUNNER_TEMP/stretchc-plan.log" >> "$GITHUB_STEP_SUMMARY"
        case $code in
          0) echo "changes=false" >> "$GITHUB_OUTPUT" ;;
          3) echo "changes=true" >> "$GITHUB_OUTPUT" ;;
          *) exit $code ;;
        esac
        id=$(stretchc show "$PLAN" --format json | jq -r .id)
        echo "plan-id=${id#sha256:}" >> "$GITHUB_OUTPUT"
        { echo; stretchc show "$PLAN" --format markdown; } >> "$GITHUB_STEP_SUMMARY"

    - name: Apply
      if: inputs.do == 'apply'
      shell: bash
      env:
        TOPOLOGY: ${{ inputs.topology }}
        PLAN: ${{ inputs.plan }}
        APPROVE: ${{ inputs.approve }}
        LOST: ${{ inputs.lost }}
        REASON: ${{ inputs.reason }}
        OPTIONS: ${{ inputs.options }}
        APPLIED: ${{ steps.applied.outputs.ref }}
        SSH_KEY: ${{ inputs.ssh-key }}
        SSH_KNOWN_HOSTS: ${{ inputs.ssh-known-hosts }}
      run: |
        source "$GITHUB_ACTION_PATH/ssh-agent.sh"
        if [ ! -d out ]; then stretchc compile "$TOPOLOGY"; fi
        read -ra options <<< "$OPTIONS"
        stretchc apply "$PLAN" --topology "$TOPOLOGY" --approve "$APPROVE" \
          ${LOST:+--attest-lost "$LOST" --reason "$REASON"} "${options[@]}"
        # Fail if the plan has left work for the next one. Record the revision only if the whole cluster now matches it.
        left_out=$(stretchc show "$PLAN" --format json | jq -r '.left_out.changes // [] | join(", ")')
        if [[ $OPTIONS == *--dry-run* ]]; then
          echo "::notice::This revision is not recorded as applied."
        elif [ -n "$left_out" ] && ! stretchc plan "$TOPOLOGY" ${LOST:+--lost "$LOST"} --detailed-exitcode > /dev/null; then
          echo "::error::This revision is not deployed. The plan left out: $left_out. Run the workflow again."
          exit 1
        elif [ -n "$LOST$left_out" ]; then
          echo "::notice::This revision is not recorded as applied."
        elif ! git push -q --force origin "HEAD:$APPLIED"; then
          echo "::warning::The plan was applied, but the revision was not recorded. Give this job 'contents: write'."
        fi

    - name: Upload the journal, even after a failure or cancellation
      if: always() && inputs.do == 'apply'
      uses: actions/upload-artifact@v4
      with:
        name: stretchc-journal-${{ github.job }}-${{ strategy.job-index }}-${{ github.run_attempt }}
        path: ${{ inputs.plan }}.journal.jsonl
        if-no-files-found: ignore

    - name: Check for drift
      if: inputs.do == 'drift'
      shell: bash
      env:
        TOPOLOGY: ${{ inputs.topology }}
        SSH_KEY: ${{ inputs.ssh-key }}
        SSH_KNOWN_HOSTS: ${{ inputs.ssh-known-hosts }}
      run: |
        source "$GITHUB_ACTION_PATH/ssh-agent.sh"
        stretchc drift "$TOPOLOGY"

    - name: Run a failover drill
      if: inputs.do == 'drill'
      shell: bash
      env:
        TOPOLOGY: ${{ inputs.topology }}
      run: stretchc drill "$TOPOLOGY" --scenario recover --out drill
