# GitLab CI pipeline for stretchc. Copy it to .gitlab-ci.yml, set both values of TOPOLOGY, and use an image
# with stretchc, bash, git, curl, jq and ssh. Without a staging cluster, delete the last three jobs. Create these CI/CD variables:
#   Environment scope        Variables
#   review                   STRETCHC_TOKEN, a project access token with the scope `api`, for the merge request comment
#   production* (wildcard)   the password variables of the topology; protect them
#   production* (wildcard)   SSH_KEY and SSH_KNOWN_HOSTS, as protected variables of type file, if `lifecycle` uses SSH
#   staging                  the same as for production, with the values of the staging cluster
# Allow job tokens to push to the repository: apply records the applied revision under refs/stretchc.
# Turn on "Pipelines must succeed", so that an unacknowledged critical change cannot be merged.
spec:
  inputs: # new projects may not start a pipeline with variables
    base: { default: "", description: "The deployed Git revision; defaults to the last applied one" }
    lost: { default: "", description: "For a failover: the site to declare permanently lost" }
    reason: { default: "", description: "For a failover: how you confirmed that the site is down and fenced" }
    options: { default: "", description: "Additional options for stretchc apply, separated by spaces" }
---
workflow:
  auto_cancel: { on_new_commit: none } # by default, a push cancels a failover that still waits for a runner

variables:
  TOPOLOGY: topologies/prod.yaml
  GIT_DEPTH: 0
  BASE: { value: "$[[ inputs.base ]]", expand: false }
  LOST: { value: "$[[ inputs.lost ]]", expand: false }
  REASON: { value: "$[[ inputs.reason ]]", expand: false }
  APPLY_OPTIONS: { value: "$[[ inputs.options ]]", expand: false }

stages: [review, staging, plan, apply, nightly]

.applied-ref: &applied-ref applied=refs/stretchc/applied/${TOPOLOGY//[^A-Za-z0-9_]/-}

# The key stays in the memory of an agent, which ends with the job.
.ssh-agent: &ssh-agent |
  if [ -n "${SSH_KEY:-}" ]; then
    eval "$(ssh-agent -s -t 6h)" > /dev/null
    trap 'ssh-agent -k > /dev/null' EXIT
    ssh-add -q - <<< "$(cat "$SSH_KEY")"
    mkdir -p -m 700 ~/.ssh
    while read -r line; do
      grep -qsxF -- "$line" ~/.ssh/known_hosts || printf '%s\n' "$line" >> ~/.ssh/known_hosts
    done <<< "$(cat "$SSH_KNOWN_HOSTS")"
  fi

# Fails on destructive changes and lost fault tolerance. Acknowledge them in the description, then retry the job.
review: &review
  stage: review
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  environment: { name: review, action: verify }
  script:
    - stretchc validate "$TOPOLOGY"
    - |
      git cat-file -e "$CI_MERGE_REQUEST_DIFF_BASE_SHA^{commit}" # without its base, a change cannot be reviewed
      api() { curl -fsS -H "PRIVATE-TOKEN: $STRETCHC_TOKEN" -H "Content-Type: application/json" "$@"; }
      request="$CI_API_V4_URL/projects/$CI_PROJECT_ID/merge_requests/$CI_MERGE_REQUEST_IID"
      api "$request" | jq -r '.description? // ""' > stretchc-description.md
      code=0
      mark="<!-- stretchc $TOPOLOGY -->"
      echo "$mark" > stretchc.md
      if git cat-file -e "$CI_MERGE_REQUEST_DIFF_BASE_SHA:$TOPOLOGY" 2> /dev/null; then
        stretchc diff "git:$CI_MERGE_REQUEST_DIFF_BASE_SHA:$TOPOLOGY" "$TOPOLOGY" --format markdown --fail-on-critical \
          --acknowledge-from stretchc-description.md >> stretchc.md || code=$?
        if [ $code != 0 ] && [ $code != 4 ]; then exit $code; fi
      else
        stretchc simulate "$TOPOLOGY" --format markdown >> stretchc.md
      fi
      notes="$request/notes"
      me=$(api "$CI_API_V4_URL/user" | jq .id)
      id=$(api "$notes?per_page=100&sort=asc" | jq -r --arg mark "$mark" --argjson me "$me" \
        'map(select(.author.id == $me and (.body | startswith($mark))))[0].id // empty')
      jq -n --rawfile body stretchc.md '{$body}' |
        if [ -n "$id" ]; then api -X PUT -d @- "$notes/$id"; else api -d @- "$notes"; fi > /dev/null
      if [ $code != 0 ]; then exit $code; fi
    - if [ -d out ]; then stretchc compile "$TOPOLOGY" --check; fi

plan: &plan
  stage: plan
  dependencies: [] # not the plan of staging
  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH && $CI_PIPELINE_SOURCE =~ /^(push|web)$/
  environment: { name: production-read, action: verify }
  script:
    - *applied-ref
    - *ssh-agent
    # Use the last applied revision, or else the branch before this push. plan verifies it against the servers.
    - |
      if [ -z "$BASE" ] && [ -z "$LOST" ]; then
        recorded=$(git ls-remote origin "$applied")
        if [ -n "$recorded" ]; then
          git fetch -q origin "$applied"
          BASE=$(git rev-parse --short FETCH_HEAD)
        elif git cat-file -e "$CI_COMMIT_BEFORE_SHA:$TOPOLOGY" 2> /dev/null; then
          BASE=$CI_COMMIT_BEFORE_SHA
        fi
      fi
    - stretchc plan "$TOPOLOGY" ${BASE:+--from "git:$BASE:$TOPOLOGY"} ${LOST:+--lost "$LOST"} -o plan.yaml
    - stretchc show plan.yaml
    - stretchc show plan.yaml --format json | jq -r '"PLAN_ID=" + (.id | ltrimstr("sha256:"))' > plan.env
  artifacts:
    paths: [plan.yaml]
    reports:
      dotenv: plan.env

# A manual job: protect the environment to control who can start it. A retry resumes the plan.
apply: &apply
  stage: apply
  needs: [plan]
  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH && $CI_PIPELINE_SOURCE =~ /^(push|web)$/
      when: manual
  environment: production
  resource_group: production
  script:
    - *applied-ref
    - *ssh-agent
    - if [ ! -d out ]; then stretchc compile "$TOPOLOGY"; fi
    - read -ra options <<< "$APPLY_OPTIONS"
    - >-
      stretchc apply plan.yaml --topology "$TOPOLOGY" --approve "$PLAN_ID"
      ${LOST:+--attest-lost "$LOST" --reason "$REASON"} "${options[@]}"
    # Fail if the plan has left work for the next one. Record the revision only if the whole cluster now matches it.
    - |
      left_out=$(stretchc show plan.yaml --format json | jq -r '.left_out.changes // [] | join(", ")')
      if [[ $APPLY_OPTIONS == *--dry-run* ]]; then
        echo "This revision is not recorded as applied."
      elif [ -n "$left_out" ] && ! stretchc plan "$TOPOLOGY" ${LOST:+--lost "$LOST"} --detailed-exitcode > /dev/null; then
        echo "This revision is not deployed. The plan left out: $left_out. Run a new pipeline."
        exit 1
      elif [ -n "$LOST$left_out" ]; then
        echo "This revision is not recorded as applied."
      elif ! git push -q --force origin "HEAD:$applied"; then
        echo "Warning: the plan was applied, but the revision was not recorded. Allow job tokens to push."
      fi
  artifacts:
    when: always
    paths: [plan.yaml.journal.jsonl]

nightly:
  stage: nightly
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  environment: { name: production-read, action: verify }
  script:
    - *ssh-agent
    - stretchc drift "$TOPOLOGY"

# Starts its own servers on the runner, and needs no credentials.
drill:
  stage: nightly
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  script:
    - stretchc drill "$TOPOLOGY" --scenario recover --out drill
  artifacts:
    when: always
    paths: [drill]

review-staging:
  <<: *review
  variables: &staging-variables { TOPOLOGY: topologies/staging.yaml }

# Staging gets each merge first, without an approval. A pipeline that is started by hand, such as a failover, skips it.
plan-staging:
  <<: *plan
  stage: staging
  rules: &after-a-merge
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH && $CI_PIPELINE_SOURCE == "push"
  environment: { name: staging, action: verify }
  variables: *staging-variables

apply-staging:
  <<: *apply
  stage: staging
  needs: [plan-staging]
  rules: *after-a-merge
  environment: staging
  resource_group: staging
  variables: *staging-variables
