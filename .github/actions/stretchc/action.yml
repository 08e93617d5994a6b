name: stretchc
description: Review, plan and apply changes of a stretched NATS JetStream cluster
inputs:
  do:
    description: review, plan, apply, drift or drill
    required: true
  topology:
    description: Topology file
    required: true
  base:
    description: >-
      Revision with the topology before the change; the checkout must have it. By default, `review` uses the target
      branch, and `plan` the last revision that was applied.
    default: ""
  plan:
    description: Plan file that `plan` writes and `apply` reads
    default: plan.yaml
  approve:
    description: Id of the plan that `apply` may carry out
    default: ""
  lost:
    description: For a failover, the site that is permanently lost; pass it to both `plan` and `apply`
    default: ""
  reason:
    description: For `apply` of a failover, how you know that the site is lost and fenced
    default: ""
  options:
    description: Further options of `stretchc apply`, separated by spaces
    default: ""
  token:
    description: Token with which `review` comments on the pull request
    default: ${{ github.token }}
outputs:
  changes:
    description: After `plan`, whether there is something to do
    value: ${{ steps.plan.outputs.changes }}
  plan-id:
    description: After `plan`, the id to approve
    value: ${{ steps.plan.outputs.plan-id }}
runs:
  using: composite
  steps:
    - name: Find stretchc, or use the one beside this action, which needs Java and Maven
      shell: bash
      run: command -v stretchc || echo "$GITHUB_ACTION_PATH/../../.." >> "$GITHUB_PATH"

    - name: Name the Git ref that records the last applied revision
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

    - name: Comment on the pull request, or update the comment
      if: inputs.do == 'review'
      shell: bash
      env:
        TOPOLOGY: ${{ inputs.topology }}
        BASE: ${{ inputs.base || 'HEAD^1' }} # a pull request is checked out as a merge into its target
        TOKEN: ${{ inputs.token }}
        PULL: ${{ github.event.pull_request.number }}
      run: |
        mark="<!-- stretchc $TOPOLOGY -->"
        echo "$mark" > stretchc.md
        if git cat-file -e "$BASE:$TOPOLOGY" 2> /dev/null; then
          stretchc diff "git:$BASE:$TOPOLOGY" "$TOPOLOGY" --format markdown >> stretchc.md
        else
          stretchc simulate "$TOPOLOGY" --format markdown >> stretchc.md
        fi
        api() { curl -fsS -H "Authorization: Bearer $TOKEN" "$@"; }
        issues="$GITHUB_API_URL/repos/$GITHUB_REPOSITORY/issues"
        # A personal token has a user. The token of the workflow has none, and comments as a bot.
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

    - name: Compare the compiled configurations, if they are committed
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
      run: |
        # The last applied revision; until there is one, the branch before this push. plan checks it against the servers.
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
      run: |
        if [ ! -d out ]; then stretchc compile "$TOPOLOGY"; fi
        read -ra options <<< "$OPTIONS"
        stretchc apply "$PLAN" --topology "$TOPOLOGY" --approve "$APPROVE" \
          ${LOST:+--attest-lost "$LOST" --reason "$REASON"} "${options[@]}"
        # Only a plan of this kind makes the whole cluster match the topology; an upgrade or a failover does not.
        kind=$(stretchc show "$PLAN" --format json | jq -r .scenario.kind)
        if [ -n "$LOST" ] || [ "$kind" != converge ] || [[ $OPTIONS == *--dry-run* ]]; then
          echo "::notice::This revision is not recorded as applied. The next plan shows what is still pending."
        elif ! git push -q --force origin "HEAD:$APPLIED"; then
          echo "::warning::The plan was applied, but the revision was not recorded. Give this job 'contents: write'."
        fi

    - name: Keep the journal, also of a run that failed or was cancelled
      if: always() && inputs.do == 'apply'
      uses: actions/upload-artifact@v4
      with:
        name: stretchc-journal-${{ github.job }}-${{ strategy.job-index }}-${{ github.run_attempt }}
        path: ${{ inputs.plan }}.journal.jsonl
        if-no-files-found: ignore

    - name: Compare the live cluster with its topology
      if: inputs.do == 'drift'
      shell: bash
      env:
        TOPOLOGY: ${{ inputs.topology }}
      run: stretchc drift "$TOPOLOGY"

    - name: Rehearse the loss of a site
      if: inputs.do == 'drill'
      shell: bash
      env:
        TOPOLOGY: ${{ inputs.topology }}
      run: stretchc drill "$TOPOLOGY" --scenario recover --out drill
