#!/bin/sh
# Recover without us, which is gone for good
# plan sha256:2b02f6d63fd31d33840e2e9f19aed02bf5cb621743e49bfbe05ec289d99d703f
# ! The stream `usr3` of `APP` has no copy left and is not created anew: the topology does not declare it. Delete it, and restore it from a backup. Until then it does not answer.
# ! Without a meta leader, no server lists streams without a copy on a survivor: those that the topology does not declare are not in this plan.
# ! Once there is a leader, `apply` looks for streams without a copy before it removes any server. If there are any that this loss report does not name, it stops. Then make a new plan, which continues from there.
# ! 1 stream has a single replica, on a survivor, and is not affected; no other server has it: `APP/r1em`.
# ! Where the cluster stands still, `apply` may do more than these steps: start a server once more; scale a stream or consumer, and back; elect a leader again; send the settings of a stream again; remove a server again.
SYSTEM=--context=admin
CLUSTER=STRETCH
[ -n "${PROGRESS:-}" ] || PROGRESS=runbook-2b02f6d63fd3.progress
set -u

fail() { printf 'stopped: %s\n' "$1" >&2; exit 5; }
for tool in awk grep nats rm sed; do
  command -v "$tool" > /dev/null || fail "the tool $tool is missing"
done
say() { printf '\n== %s\n' "$1"; }
# person TEXT: asks the person to do it, and waits for the answer
person() {
  printf '   %s\n   Type done when you have done it: ' "$1"
  read -r answer || fail 'no answer'
  [ "$answer" = done ] || fail 'the answer was not `done`'
}
# confirm CONDITION HINT: asks the operator to check a condition that this script cannot check
confirm() { person "Check that $1. $2"; }
# PROGRESS has the ids of the finished steps, so that the next run resumes after them. The last step removes it.
true >> "$PROGRESS" || fail "$PROGRESS cannot be written. Put PROGRESS=FILE before the command"
# begin ID TITLE: announces a step; fails if an earlier run has finished it
begin() {
  say "$2"
  grep -qxF -e "$1" "$PROGRESS" || return 0
  printf '   Finished by an earlier run, according to %s.\n' "$PROGRESS"
  return 1
}
finish() { printf '%s\n' "$1" >> "$PROGRESS" || fail "$PROGRESS cannot be written"; }
# accepted nats request ...: the CLI exits with 0 even if the response is an error
accepted() {
  response=$("$@") || return 1
  printf '%s\n' "$response"
  ! printf '%s' "$response" | grep -qF '"error":{'
}
# keeping_metadata CONTEXT STREAM COMMAND...: runs `nats stream edit`. Its --metadata options replace all keys, so they
# are left out if the stream has got keys of its own since the plan was made
keeping_metadata() {
  config=$(nats stream info --json "$1" -- "$2" 2>/dev/null) || return 1
  shift 2
  if printf '%s\n' "$config" | sed -n '/^    "metadata": {$/,/^    }/p' | grep '^      "' |
    grep -qv -e '^ *"_nats\.' -e '^ *"stretchc\.'; then
    for word do
      shift
      case $word in --metadata=*) ;; *) set -- "$@" "$word" ;; esac
    done
  fi
  "$@"
}
# step_down COMMAND...: repeats a step-down until the function `applied` of the step succeeds
step_down() {
  tries=0
  until applied; do
    tries=$((tries + 1))
    [ "$tries" -le 20 ] || fail 'the leader did not move'
    "$@"
    sleep 2
  done
}
# await SECONDS TEXT COMMAND...: repeats the command until it succeeds
await() {
  seconds=$1; what=$2; shift 2
  limit=$(($(date +%s) + seconds))
  until "$@"; do
    [ "$(date +%s)" -lt "$limit" ] || fail "this did not happen within $seconds s: $what. Find out why, fix it, then run this script again"
    sleep 1
  done
}
# ours [OPTION...]: the reports of the servers in the cluster's JetStream domain, one on each line
ours() {
  nats server request jetstream --timeout=2s "$SYSTEM" "$@" 2>/dev/null | CLUSTER=$CLUSTER awk '
    function text(key, at, rest) {
      if (!(at = index($0, key))) return ""
      rest = substr($0, at + length(key))
      return substr(rest, 1, index(rest, "\"") - 1)
    }
    { line[NR] = $0; domain[NR] = text("\"domain\":\"") }
    text("\"cluster\":\"") == ENVIRON["CLUSTER"] { home[domain[NR]] = 1 }
    END { for (i = 1; i <= NR; i++) if (domain[i] in home) print line[i] }'
}
# meta: the report of the meta leader, if one server claims to be it and enough members answer to follow it;
# else fails with 1, or with 10 when no server names a leader, or 11 when only other servers name one
meta() {
  ours | awk '
    function text(from, key, at, rest) {
      if (!(at = index(from, key))) return ""
      rest = substr(from, at + length(key))
      return substr(rest, 1, index(rest, "\"") - 1)
    }
    function number(from, key, at) { return (at = index(from, key)) ? substr(from, at + length(key)) + 0 : 0 }
    !(at = index($0, "\"meta_cluster\":{")) { next }
    {
      group = substr($0, at)
      name = text($0, "\"server\":{\"name\":\"")
      named = text(group, "\"leader\":\"")
      here[name] = 1
      if (named != "") believed++
      if (named == name) { leaders++; leader = name; report = $0; size = number(group, "\"cluster_size\":") }
      needed = number(group, "\"quorum_needed\":")
      if (index(group, "\"rescue\":true") && needed && (!lowered || needed < lowered)) lowered = needed
    }
    END {
      for (name in here) {
        answers++
        if (name == leader || index(report, "{\"name\":\"" name "\",\"current\":")) votes++
      }
      if (answers && !leaders) exit believed ? 11 : 10
      if (leaders != 1 || votes < (lowered ? lowered : int(size / 2) + 1)) exit 1
      print report
    }'
}
led() { meta > /dev/null; }
# unled: servers answer, and none claims to be the meta leader
unled() { meta > /dev/null; case $? in 10 | 11) return 0 ;; *) return 1 ;; esac; }
# leaderless: servers answer, and none names a meta leader
leaderless() { meta > /dev/null; [ $? -eq 10 ]; }
# member NAME: the meta leader is that server, or lists it
member() { meta | grep -qF "\"name\":\"$1\""; }
# without_peer ID: there is a meta leader, and it does not list that peer
without_peer() {
  seen=$(meta) || return 1
  ! printf '%s' "$seen" | grep -qF -e "\"peer\":\"$1\"" -e "(peerID: $1)"
}
# without NAME: there is a meta leader, and it does not list that server
without() {
  seen=$(meta) || return 1
  ! printf '%s' "$seen" | grep -qF "\"name\":\"$1\""
}
# everyone: the reports of all servers that answer within two seconds
everyone() { nats server request jetstream --timeout=2s "$SYSTEM" 9999 2>/dev/null; }
# report NAME: the report of that server; fails if it does not answer
report() { everyone | grep -F "\"server\":{\"name\":\"$1\""; }
# listed REPORTS NAME...: there is a report of each of them
listed() {
  reports=$1; shift
  for name in "$@"; do
    printf '%s' "$reports" | grep -qF "\"server\":{\"name\":\"$name\"" || return 1
  done
}
# running NAME...: all of them answer
running() { listed "$(everyone)" "$@"; }
# answering NAME...: all of them answer, with JetStream enabled
answering() { listed "$(everyone | grep -vF '"disabled":true')" "$@"; }
# switched_off NAME: it answers, with JetStream disabled
switched_off() { report "$1" | grep -qF '"disabled":true'; }
# runs_version NAME VERSION: it answers, and runs that version
runs_version() { report "$1" | grep -qF "\"ver\":\"$2\""; }
# restarted NAME ID: it answers with JetStream enabled, and no longer has that server id
restarted() { report "$1" | grep -vF '"disabled":true' | grep -qvF "\"id\":\"$2\""; }
# silent NAME...: servers answer, but none of these, within two seconds
silent() {
  seen=$(everyone)
  printf '%s' "$seen" | grep -qF '"server":{' || fail 'no server answers'
  for name in "$@"; do
    printf '%s' "$seen" | grep -qF "\"server\":{\"name\":\"$name\"" && return 1
  done
  return 0
}
# gone NAME COMMAND...: the meta leader does not list that server; if it does, runs the command
gone() {
  leaving=$1; shift
  seen=$(meta) || return 1
  printf '%s' "$seen" | grep -qF "\"name\":\"$leaving\"" || return 0
  "$@"
  without "$leaving"
}
# quietly NAME COMMAND...: runs the command, unless that server answers
quietly() {
  silent "$1" || fail "$1 answers: a server that answers must not be removed"
  shift
  "$@"
}
# among NAME...: one of them is the meta leader
among() {
  seen=$(meta) || return 1
  for name in "$@"; do
    printf '%s' "$seen" | grep -qF "\"leader\":\"$name\"" && return 0
  done
  return 1
}
# joined NAME...: each of them leads the meta group, or is listed as current
joined() {
  seen=$(meta) || return 1
  for name in "$@"; do
    printf '%s' "$seen" | grep -qF -e "\"leader\":\"$name\"" \
      -e "\"name\":\"$name\",\"current\":true,\"active\"" || return 1
  done
}
# natural: servers answer, and no quorum is lowered
natural() {
  seen=$(ours) || return 1
  printf '%s' "$seen" | grep -q '"meta_cluster"' || return 1
  ! printf '%s' "$seen" | grep -q '"rescue":true'
}
# rescued COMMAND...: there is a leader; when no server names one, runs the command
rescued() {
  meta > /dev/null
  case $? in
    0) return 0 ;;
    10) "$@"; sleep 1; led ;;
    *) return 1 ;;
  esac
}
# info COMMAND...: the output of `nats stream info`, as JSON
info() { shift 3; nats stream info --json "$@" 2>/dev/null; }
# last: the last sequence in a stream's JSON
last() { sed -n 's/^ *"last_seq": *\([0-9]*\),*$/\1/p' | head -n 1; }
# keeping nats stream info ...: counts the replicas besides the leader, and those of them that keep up: they are
# current, or lack no more than arrived in the last second, since a replica is always behind while clients write
keeping() {
  seen=$(info "$@") || return 1
  before=$(printf '%s\n' "$seen" | last)
  if printf '%s' "$seen" | grep -q '"current": false'; then
    sleep 1
    seen=$(info "$@") || return 1
  fi
  at=$(printf '%s\n' "$seen" | last); at=${at:-0}
  replicas=$(printf '%s\n' "$seen" | grep -c '"current": ')
  keep=$(printf '%s\n' "$seen" | awk -v arrived="$((at - ${before:-0}))" '
    /"current": true/ { keep++; counted = 1 }
    /"current": false/ { behind = 1 }
    /"offline": true/ { keep -= counted; behind = 0 }
    /"lag": / { keep += behind && $2 + 0 <= arrived; behind = 0 }
    /}/ { counted = behind = 0 }
    END { print keep + 0 }')
}
# whole REPLICAS LAST_SEQUENCE nats stream info ...: it has so many replicas, and all keep up
whole() {
  others=$(($1 - 1)); wanted=$2; shift 2
  keeping "$@" || return 1
  [ "$replicas" -eq "$others" ] && [ "$keep" -eq "$others" ] && [ "$at" -ge "$wanted" ]
}
# most MEMBERS LAST_SEQUENCE nats stream info ...: at least so many replicas keep up
most() {
  others=$(($1 - 1)); wanted=$2; shift 2
  keeping "$@" || return 1
  printf '%s' "$seen" | grep -Eq '"leader": "[^"]' || return 1
  [ "$keep" -ge "$others" ] && [ "$at" -ge "$wanted" ]
}
# off NAME_OR_ID nats stream info ...: the stream has no replica on that server
off() {
  gone=$1; shift
  seen=$(info "$@") || return 1
  ! printf '%s' "$seen" | grep -qF -e "\"name\": \"$gone\"" -e "\"leader\": \"$gone\"" -e "(peerID: $gone)"
}
# led_by NAME nats stream info ...: that server leads the stream
led_by() {
  leader=$1; shift
  info "$@" | grep -qF "\"leader\": \"$leader\""
}
# no_consumers nats stream info ...: the stream answers, and has no consumer
no_consumers() { info "$@" | grep -Eq '^ *"consumer_count": 0,?$'; }
# replicas ACCOUNT STREAM: a line for each server that holds the stream, whether it has a leader or not: the server,
# its last sequence, the configured number of replicas and the placement tags, separated by tabs. Fails if no server answers.
replicas() {
  ours --account="$1" --streams --config | STREAM=$2 awk '
    function after(from, key, at) { return (at = index(from, key)) ? substr(from, at + length(key)) : "" }
    function before(from, key, at) { return (at = index(from, key)) ? substr(from, 1, at - 1) : "" }
    {
      start = "{\"name\":\"" ENVIRON["STREAM"] "\","
      stream = after($0, start "\"created\":")
      if (stream == "") stream = after($0, start "\"cluster\":{")
      if (stream == "") next
      config = before(stream, "\"state\":{\"messages\":")
      state = after(stream, "\"state\":{\"messages\":")
      tags = before(after(before(after(config, "\"placement\":{"), "}"), "\"tags\":["), "]")
      printf "%s\t%.0f\t%d\t%s\n", before(after($0, "\"server\":{\"name\":\""), "\""),
        after(state, "\"last_seq\":") + 0, after(config, "\"num_replicas\":") + 0, tags
    }
    END { exit NR == 0 }'
}
# held_by SERVER LAST_SEQUENCE ACCOUNT STREAM: that server holds the stream at least up to that sequence
held_by() {
  replicas "$3" "$4" | SERVER=$1 awk -F '\t' -v wanted="$2" '
    $1 == ENVIRON["SERVER"] && $2 + 0 >= wanted + 0 { found = 1 }
    END { exit !found }'
}
# never_written ACCOUNT STREAM: servers answer, and none of them has or had a message of the stream
never_written() {
  seen=$(replicas "$1" "$2") || return 1
  printf '%s\n' "$seen" | awk -F '\t' '$2 + 0 > 0 { written = 1 } END { exit written }'
}
# scaled REPLICAS ACCOUNT STREAM: the stream is configured with so many replicas
scaled() { replicas "$2" "$3" | awk -F '\t' -v wanted="$1" '$3 == wanted { found = 1 } END { exit !found }'; }
# placed TAGS ACCOUNT STREAM: the stream is configured with exactly these tags, given as the entries of a JSON list
placed() {
  replicas "$2" "$3" | TAGS=$1 awk -F '\t' '
    {
      count = split(tolower(ENVIRON["TAGS"]), wanted, ",")
      same = split($4, has, ",") == count
      for (i = 1; i <= count; i++) same = same && index("," tolower($4) ",", "," wanted[i] ",")
      if (same) found = 1
    }
    END { exit !found }'
}

# census: Before anything is done, it must be clear which servers answer.
if begin census 'Count the servers that answer'; then
  nats server list --context=admin
  nats server report jetstream --sort=name --context=admin
  holds() { answering emea_1 emea_2 emea_3; }
  await 30 '`emea_1`, `emea_2`, `emea_3` answer' holds
  holds() { silent us_1 us_1.1 us_2 us_2.1 us_3 us_3.1 us_4; }
  await 30 'no answer from `us_1`, `us_1.1`, `us_2`, `us_2.1`, `us_3`, `us_3.1`, `us_4`' holds
  finish census
fi

# attest-us: From outside, a site that is cut off looks like one that is dead, and the next steps let the survivors decide without it. If the site is alive, it goes on acknowledging messages, and these are lost in the end.
if begin attest-us 'Attest that us is dead or fenced'; then
  silent us_1 us_1.1 us_2 us_2.1 us_3 us_3.1 us_4 || fail 'a server answers that must be down before this step: us_1 or us_1.1 or us_2 or us_2.1 or us_3 or us_3.1 or us_4'
  person 'somebody who can see the site confirms that its servers are gone for good, or cut off for good'
  finish attest-us
fi

# copy-stores: They hold the only copies of streams that lost their majority, until those streams have moved.
if begin copy-stores 'Copy the stores of emea_1'; then
  holds() { answering emea_1; }
  await 600 '`emea_1` answers' holds
  person 'copy the store directory of each of these servers while it runs; do not stop it: emea_1. Follow symbolic links (`cp -aL`), and check that no copy is empty.'
  finish copy-stores
fi

# start-emea_4: Its vote replaces a lost one.
if begin start-emea_4 'Start the arbiter emea_4 in emea, with an empty store'; then
  applied() { answering emea_4; }
  if ! applied; then
    holds() { answering emea_1 emea_2 emea_3; }
    await 600 '`emea_1`, `emea_2`, `emea_3` answer' holds
    silent us_1 us_1.1 us_2 us_2.1 us_3 us_3.1 us_4 || fail 'a server answers that must be down before this step: us_1 or us_1.1 or us_2 or us_2.1 or us_3 or us_3.1 or us_4'
    person 'in emea, as emea_4: start `nats-server -c OUT/STRETCH/arbiters/emea_4.conf`, where OUT is the output directory of `stretchc compile` or `stretchc arbiter`; its store is ./data/emea_4. The store must be empty or missing: rename an old one first.'
  fi
  holds() { answering emea_4; }
  await 600 '`emea_4` answers' holds
  finish start-emea_4
fi

# await-leader: The first answers after an election may still fail. Only a server that claims to be the leader itself counts.
if begin await-leader 'Wait for a meta leader'; then
  holds() { led; }
  await 180 'one server claims to be the meta leader, and enough members answer to follow it' holds
  finish await-leader
fi

# move-APP-foo: It has 1 of 3 copies left and no leader. Up to nats-server 2.14, streams move before dead members are removed: the other order blocked streams for good.
if begin move-APP-foo 'Move the stream foo of APP to dc:2'; then
  applied() { placed '"dc:2"' APP foo; }
  if ! applied; then
    holds() { led; }
    await 60 'one server claims to be the meta leader, and enough members answer to follow it' holds
    holds() { held_by emea_1 5 APP foo; }
    await 60 '`emea_1` holds the stream `foo` up to sequence 5' holds
    await 60 'Move the stream foo of APP to dc:2' nats stream edit -f --tag=dc:2 --context=APP foo
  fi
  holds() { placed '"dc:2"' APP foo; }
  await 60 'the stream `foo` has the placement `dc:2`' holds
  finish move-APP-foo
fi

# move-APP-em2: It accepts writes, but lacks a replica that its placement cannot provide. Up to nats-server 2.14, streams move before dead members are removed: the other order blocked streams for good.
if begin move-APP-em2 'Move the stream em2 of APP to dc:2'; then
  applied() { placed '"dc:2"' APP em2; }
  if ! applied; then
    holds() { led; }
    await 60 'one server claims to be the meta leader, and enough members answer to follow it' holds
    holds() { held_by emea_2 5 APP em2; }
    await 60 '`emea_2` holds the stream `em2` up to sequence 5' holds
    await 60 'Move the stream em2 of APP to dc:2' keeping_metadata --context=APP em2 nats stream edit -f --tag=dc:2 --metadata=stretchc.former_tags=ha:2 --metadata=stretchc.given_tags=dc:2 --context=APP em2
  fi
  holds() { placed '"dc:2"' APP em2; }
  await 60 'the stream `em2` has the placement `dc:2`' holds
  finish move-APP-em2
fi

# await-APP-foo: The plan continues only when all copies of the stream are complete.
if begin await-APP-foo 'Wait until the stream foo of APP is whole'; then
  holds() { whole 3 5 nats stream info --context=APP foo; }
  await 60 'the stream `foo` has a leader and 3 replicas, all current, up to sequence 5 or later, and no durable consumer lacks a leader or a current replica' holds
  no_consumers nats stream info --context=APP foo || confirm 'the stream `foo` has a leader and 3 replicas, all current, up to sequence 5 or later, and no durable consumer lacks a leader or a current replica' 'The stream is checked; for its consumers, see `nats consumer report --context=APP foo`.'
  holds() { off us_1 nats stream info --context=APP foo && off us_2 nats stream info --context=APP foo; }
  await 60 'the stream `foo` has no replica on `us_1`, `us_2`' holds
  finish await-APP-foo
fi

# await-APP-em2: The plan continues only when all copies of the stream are complete.
if begin await-APP-em2 'Wait until the stream em2 of APP is whole'; then
  holds() { whole 3 5 nats stream info --context=APP em2; }
  await 60 'the stream `em2` has a leader and 3 replicas, all current, up to sequence 5 or later, and no durable consumer lacks a leader or a current replica' holds
  no_consumers nats stream info --context=APP em2 || confirm 'the stream `em2` has a leader and 3 replicas, all current, up to sequence 5 or later, and no durable consumer lacks a leader or a current replica' 'The stream is checked; for its consumers, see `nats consumer report --context=APP em2`.'
  holds() { off us_3 nats stream info --context=APP em2; }
  await 60 'the stream `em2` has no replica on `us_3`' holds
  finish await-APP-em2
fi

# remove-us_1: A dead member counts for the quorum until it is removed. Members are removed one at a time, and each removal is confirmed in the leader's list.
if begin remove-us_1 'Remove us_1 from the meta group'; then
  applied() { without us_1; }
  if ! applied; then
    holds() { led; }
    await 30 'one server claims to be the meta leader, and enough members answer to follow it' holds
    silent us_1 || fail 'a server answers that must be down before this step: us_1'
    await 30 'Remove us_1 from the meta group' gone us_1 quietly us_1 nats server raft peer-remove -f us_1 --context=admin
  fi
  holds() { without us_1; }
  await 30 'the meta leader does not list `us_1`' holds
  finish remove-us_1
fi

# remove-us_2: A dead member counts for the quorum until it is removed. Members are removed one at a time, and each removal is confirmed in the leader's list.
if begin remove-us_2 'Remove us_2 from the meta group'; then
  applied() { without us_2; }
  if ! applied; then
    holds() { led; }
    await 30 'one server claims to be the meta leader, and enough members answer to follow it' holds
    silent us_2 || fail 'a server answers that must be down before this step: us_2'
    await 30 'Remove us_2 from the meta group' gone us_2 quietly us_2 nats server raft peer-remove -f us_2 --context=admin
  fi
  holds() { without us_2; }
  await 30 'the meta leader does not list `us_2`' holds
  finish remove-us_2
fi

# remove-us_3: A dead member counts for the quorum until it is removed. Members are removed one at a time, and each removal is confirmed in the leader's list.
if begin remove-us_3 'Remove us_3 from the meta group'; then
  applied() { without us_3; }
  if ! applied; then
    holds() { led; }
    await 30 'one server claims to be the meta leader, and enough members answer to follow it' holds
    silent us_3 || fail 'a server answers that must be down before this step: us_3'
    await 30 'Remove us_3 from the meta group' gone us_3 quietly us_3 nats server raft peer-remove -f us_3 --context=admin
  fi
  holds() { without us_3; }
  await 30 'the meta leader does not list `us_3`' holds
  finish remove-us_3
fi

# lead-meta: A server that leaves must not lead.
if begin lead-meta 'Move the meta leader to emea_1 or emea_2 or emea_3'; then
  applied() { among emea_1 emea_2 emea_3; }
  if ! applied; then
    holds() { led; }
    await 180 'one server claims to be the meta leader, and enough members answer to follow it' holds
    step_down nats server raft step-down -f --context=admin
  fi
  holds() { among emea_1 emea_2 emea_3; }
  await 180 'the meta leader is one of `emea_1`, `emea_2`, `emea_3`' holds
  finish lead-meta
fi

# remove-emea_4: It was needed while dead members counted. Because it runs, its removal switches its JetStream off.
if begin remove-emea_4 'Remove emea_4 from the meta group'; then
  applied() { without emea_4; }
  if ! applied; then
    holds() { among emea_1 emea_2 emea_3; }
    await 30 'the meta leader is one of `emea_1`, `emea_2`, `emea_3`' holds
    holds() { led; }
    await 30 'one server claims to be the meta leader, and enough members answer to follow it' holds
    await 30 'Remove emea_4 from the meta group' gone emea_4 nats server raft peer-remove -f emea_4 --context=admin
  fi
  holds() { without emea_4; }
  await 30 'the meta leader does not list `emea_4`' holds
  finish remove-emea_4
fi

# stop-emea_4: It is no longer a member, only a server with routes.
if begin stop-emea_4 'Stop the arbiter emea_4 for good'; then
  holds() { without emea_4; }
  await 600 'the meta leader does not list `emea_4`' holds
  person 'stop the nats-server process of emea_4 on its host, and keep it from starting again'
  holds() { silent emea_4; }
  await 600 'no answer from `emea_4`' holds
  finish stop-emea_4
fi

# verify: The invariants must hold in a cluster that goes on without the site.
if begin verify 'Verify the cluster without us'; then
  holds() { led; }
  await 60 'one server claims to be the meta leader, and enough members answer to follow it' holds
  nats server report jetstream --sort=name --context=admin
  confirm 'there is one meta leader, and every member answers' '`stretchc verify` checks more.'
  finish verify
fi

rm -f -- "$PROGRESS"
say 'Done.'
