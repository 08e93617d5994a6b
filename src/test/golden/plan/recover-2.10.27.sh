#!/bin/sh
# STRETCH: Fail over from site us (permanently lost)
# plan sha256:987ae1633003ff28393f7c9ce10fe3cd8848e7f7ada22a6f8582d0ba353e5257
# This plan leaves out: any edits of the topology.
# Data at risk
#   STREAM    MESSAGES  AT RISK                    CAUSE
#   APP/usr3  unknown   all messages               no replica left
#   APP/foo   5         messages after sequence 5  1 replica left
#   APP/em2   5         none                       majority survives
#
#   APP/usr3: All messages are lost unless there is a backup: no replica survives.
#   APP/foo: If the lost servers acknowledged messages after sequence 5, those are lost.
#     Only 1 of 3 replicas survived, on `emea_1`. The stream keeps 5 messages.
#
#   CONSUMER                 AT RISK      CAUSE
#   consumer dur of APP/foo  recent acks  quorum lost
#
#   consumer dur of APP/foo: Some messages may be redelivered. The consumer has lost its
#     quorum, but its surviving replica moves with the stream and keeps its position.
# Warning: Stream `APP/usr3` has no surviving replica and is not recreated: it is not in the topology. Delete it, then restore it from a backup. Until then, it is unavailable.
# Warning: Undeclared streams that were stored only on the lost servers cannot be detected until a meta leader is elected. They come back EMPTY or stay unavailable. To restore them, create the plan with `--backups DIR`.
# This script runs only the listed steps. For `stretchc apply`, the approval has these limits:
#   If the cluster changes, `apply` plans again, up to 10 times, but adds no irreversible step, risk or new value.
#   Streams that applications create meanwhile are moved like the others, and deleted ones are skipped.
#   Undeclared streams and consumers with no surviving replica may be missing from this plan. They lose their data, and do not stop the failover. `apply` names each such stream that it finds, and saves its configuration in the journal. It also names new undeclared consumers that a step may reset, because they have one replica or are in memory, and continues.
#   On this version, a move can stall, or be blocked by a consumer that is created during it. `apply` may then reset that consumer, delete the stream's ephemeral consumers, and briefly change its number of replicas. Clients recreate ordered consumers, such as key-value watchers.
SYSTEM=--context=admin
CLUSTER=STRETCH
[ -n "${PROGRESS:-}" ] || PROGRESS=runbook-987ae1633003.progress
set -u

fail() { printf 'Error: %s\n' "$1" >&2; exit 5; }
for tool in awk grep nats rm sed; do
  command -v "$tool" > /dev/null || fail "$tool is not installed"
done
say() { printf '\n== %s\n' "$1"; }
# manual_step TEXT: asks the operator to perform a step, and waits for the confirmation
manual_step() {
  printf '   %s\n   Type done to continue: ' "$1"
  read -r answer || fail 'the manual step was not confirmed: no input'
  [ "$answer" = done ] || fail 'the manual step was not confirmed: expected `done`'
}
# confirm CONDITION HINT: asks the operator to check a condition that this script cannot check
confirm() { manual_step "Check that $1. $2"; }
# PROGRESS has the ids of the finished steps, so that the next run resumes after them. The last step removes it.
true >> "$PROGRESS" || fail "cannot write $PROGRESS. Set PROGRESS to a writable file"
# begin ID TITLE: announces a step; fails if an earlier run has finished it
begin() {
  say "$2"
  grep -qxF -e "$1" "$PROGRESS" || return 0
  printf '   Skipped: an earlier run completed this step (recorded in %s).\n' "$PROGRESS"
  return 1
}
finish() { printf '%s\n' "$1" >> "$PROGRESS" || fail "cannot write $PROGRESS"; }
# accepted nats request ...: the CLI exits with 0 even if the response is an error
accepted() {
  response=$("$@") || return 1
  printf '%s\n' "$response"
  ! printf '%s' "$response" | grep -qF '"error":{'
}
# keeping_metadata CONTEXT STREAM COMMAND...: runs `nats stream edit`. Its --metadata options replace all keys, so they
# are left out if other keys were added to the stream after the plan was created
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
    [ "$tries" -le 20 ] || fail 'the leader did not move after 20 step-downs'
    "$@"
    sleep 2
  done
}
# await SECONDS TEXT COMMAND...: repeats the command until it succeeds
await() {
  seconds=$1; what=$2; shift 2
  limit=$(($(date +%s) + seconds))
  until "$@"; do
    [ "$(date +%s)" -lt "$limit" ] || fail "timed out after $seconds s waiting for: $what. Fix the cause, then run this script again"
    sleep 1
  done
}
# pings: the responses of all running servers to a ping, one on each line
pings() { nats request --raw --replies=0 --timeout=2s --reply-timeout=750ms "$SYSTEM" '$SYS.REQ.SERVER.PING' '' 2>/dev/null; }
# ours [OPTION...]: the reports of the servers in the cluster's JetStream domain, one on each line
ours() { nats server request jetstream --timeout=2s "$SYSTEM" "$@" 2>/dev/null | in_domain | grep -F '"data":{'; }
# all_ours [OPTION...]: the same, but fails if a server runs and does not report. Only then does silence mean anything
all_ours() {
  all_reports=$(ours "$@") || return 1
  all_running=$(pings | in_domain | sed -n 's/^{"server":{"name":"\([^"]*\)".*/\1/p')
  [ -n "$all_running" ] || { printf '   Unknown: no server responds to a ping.\n' >&2; return 1; }
  printf '%s\n' "$all_running" | while IFS= read -r name; do
    listed "$all_reports" "$name" || { printf '   Unknown: %s runs, but did not report.\n' "$name" >&2; exit 1; }
  done || return 1
  printf '%s\n' "$all_reports"
}
# in_domain: keeps the responses of the servers in the cluster's JetStream domain
in_domain() {
  CLUSTER=$CLUSTER awk '
    function text(key, at, rest) {
      if (!(at = index($0, key))) return ""
      rest = substr($0, at + length(key))
      return substr(rest, 1, index(rest, "\"") - 1)
    }
    { line[NR] = $0; domain[NR] = text("\"domain\":\"") }
    text("\"cluster\":\"") == ENVIRON["CLUSTER"] { own[domain[NR]] = 1 }
    END { for (i = 1; i <= NR; i++) if (domain[i] in own) print line[i] }'
}
# meta: the report of the meta leader, if one server claims leadership and a quorum of peers is up;
# else fails with 1, or with 10 when no server names a leader, or 11 when only other servers name one
meta() {
  all_ours | awk '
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
# unled: servers are up, and none claims to be the meta leader
unled() { meta > /dev/null; case $? in 10 | 11) return 0 ;; *) return 1 ;; esac; }
# leaderless: servers are up, and none names a meta leader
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
# everyone: the reports of all servers that respond within two seconds
everyone() { nats server request jetstream --timeout=2s "$SYSTEM" 9999 2>/dev/null | grep -F '"data":{'; }
# report NAME: the report of that server; fails if it is unreachable
report() { everyone | grep -F "\"server\":{\"name\":\"$1\""; }
# listed REPORTS NAME...: there is a report of each of them
listed() {
  reports=$1; shift
  for name in "$@"; do
    printf '%s' "$reports" | grep -qF "\"server\":{\"name\":\"$name\"" || return 1
  done
}
# running NAME...: all of them are up
running() { listed "$(everyone)" "$@"; }
# jetstream_up NAME...: all of them are up, with JetStream enabled
jetstream_up() { listed "$(everyone | grep -vF '"disabled":true')" "$@"; }
# switched_off NAME: it is up, with JetStream disabled
switched_off() { report "$1" | grep -qF '"disabled":true'; }
# runs_version NAME VERSION: it is up, and runs that version
runs_version() { report "$1" | grep -qF "\"ver\":\"$2\""; }
# restarted NAME ID: it is up with JetStream enabled, and no longer has that server id
restarted() { report "$1" | grep -vF '"disabled":true' | grep -qvF "\"id\":\"$2\""; }
# unreachable NAME...: other servers are up, but none of these responds to a ping or to a request for its report
unreachable() {
  seen=$(pings; everyone)
  printf '%s' "$seen" | grep -qF '"server":{' || fail 'no server is reachable'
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
# if_unreachable NAME COMMAND...: runs the command, unless that server is up
if_unreachable() {
  unreachable "$1" || fail "server $1 is up, so it must not be removed"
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
# natural: servers are up, and no quorum is lowered
natural() {
  seen=$(all_ours) || return 1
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
# fully_replicated REPLICAS LAST_SEQUENCE nats stream info ...: it has that many replicas, and all keep up
fully_replicated() {
  others=$(($1 - 1)); wanted=$2; shift 2
  keeping "$@" || return 1
  [ "$replicas" -eq "$others" ] && [ "$keep" -eq "$others" ] && [ "$at" -ge "$wanted" ]
}
# most MEMBERS LAST_SEQUENCE nats stream info ...: at least that many replicas keep up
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
  printf '%s' "$seen" | grep -Eq '"leader": "[^"]|"current": ' || return 1
  ! printf '%s' "$seen" | grep -qF -e "\"name\": \"$gone\"" -e "\"leader\": \"$gone\"" -e "(peerID: $gone)"
}
# led_by NAME nats stream info ...: that server leads the stream
led_by() {
  leader=$1; shift
  info "$@" | grep -qF "\"leader\": \"$leader\""
}
# no_consumers nats stream info ...: the stream is available, and has no consumer
no_consumers() { info "$@" | grep -Eq '^ *"consumer_count": 0,?$'; }
# replicas ACCOUNT STREAM: a line for each server that holds the stream, whether it has a leader or not: the server,
# its last sequence, the configured number of replicas and the placement tags, separated by tabs. Fails unless all running servers report.
replicas() {
  all_ours --account="$1" --streams --config | STREAM=$2 awk '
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
# holders COMPARISON NUMBER LAST_SEQUENCE ACCOUNT STREAM [SERVER...]: compares with NUMBER how many of those servers, or
# of all, hold the stream at least up to that sequence. It needs only the system account
holders() {
  comparison=$1; number=$2; wanted=$3
  seen=$(replicas "$4" "$5") && [ -n "$seen" ] || return 1
  shift 5
  count=$(printf '%s\n' "$seen" | SERVERS=$* awk -F '\t' -v wanted="$wanted" '
    $2 + 0 >= wanted + 0 && (ENVIRON["SERVERS"] == "" || index(" " ENVIRON["SERVERS"] " ", " " $1 " ")) { count++ }
    END { print count + 0 }')
  test "$count" "$comparison" "$number"
}
# never_written ACCOUNT STREAM: servers are up, and none of them has or had a message of the stream
never_written() {
  seen=$(replicas "$1" "$2") || return 1
  printf '%s\n' "$seen" | awk -F '\t' '$2 + 0 > 0 { written = 1 } END { exit written }'
}
# scaled REPLICAS ACCOUNT STREAM: the stream is configured with that many replicas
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
DAMAGE_ALLOWED='*'
# unequal_replicas NAME=VALUE...: reads the reports of the servers. Prints a line for each stream with a leader whose
# replicas do not report the same first sequence and the same number of removed messages, or are ahead of the leader.
# Replicas with gaps that end at the same sequence must also have the same size, unless each rewrites messages.
#   STREAM    only this stream; otherwise those with a replica on SERVER, and of them only those with this STORAGE
unequal_replicas() {
  env STREAM= SERVER= STORAGE= "$@" awk '
    function after(from, key, at) { return (at = index(from, key)) ? substr(from, at + length(key)) : "" }
    function text(from, key) { from = after(from, "\"" key "\":\""); return match(from, /^([^"\\]|\\.)*/) ? substr(from, 1, RLENGTH) : "" }
    function number(from, key) { return after(from, "\"" key "\":") + 0 }
    {
      server = text($0, "name")
      gsub(/[{]"name":"([^"\\]|\\.)*","(id":|created":|cluster":[{])/, "\n&")
      count = split($0, part, "\n")
      for (i = 2; i <= count; i++) {
        state = after(part[i], "\"state\":{")
        if (state == "") { account = text(part[i], "id"); continue }
        if (ENVIRON["STREAM"] != "" && text(part[i], "name") != ENVIRON["STREAM"]) continue
        id = account "/" text(part[i], "name")
        messages = number(state, "messages"); last = number(state, "last_seq")
        replica[id, server] = sprintf("starts at sequence %.0f and has removed %.0f", messages ? number(state, "first_seq") : last + 1, last - messages)
        end[id, server] = last
        size[id, server] = messages && last - number(state, "first_seq") >= messages ? number(state, "bytes") : 0
        holders[id] = holders[id] "\t" server
        if (text(part[i], "leader") == server) { leader[id] = server; report[id] = part[i] }
      }
    }
    END {
      for (id in leader) {
        if (ENVIRON["STREAM"] == "" && !((id, ENVIRON["SERVER"]) in replica)) continue
        if (ENVIRON["STORAGE"] != "" && text(report[id], "storage") != ENVIRON["STORAGE"]) continue
        for (i = split(holders[id], holder, "\t"); i > 1; i--) {
          if (!index(report[id], "{\"name\":\"" holder[i] "\",\"current\":")) continue
          if (end[id, holder[i]] > end[id, leader[id]]) printf "%s\t%s ends at sequence %.0f; its leader %s at %.0f\n", id, holder[i], end[id, holder[i]], leader[id], end[id, leader[id]]
          else if (replica[id, holder[i]] != replica[id, leader[id]])
            print id "\t" holder[i] " " replica[id, holder[i]] "; its leader " leader[id] " " replica[id, leader[id]]
          else if (end[id, holder[i]] == end[id, leader[id]] && size[id, holder[i]] != size[id, leader[id]] && report[id] !~ /"subject_transform":[{]|"subject_delete_marker_ttl":[1-9]/)
            printf "%s\t%s has other gaps and %.0f bytes; its leader %s has %.0f\n", id, holder[i], size[id, holder[i]], leader[id], size[id, leader[id]]
        }
      }
      exit NR == 0
    }'
}
# replicas_match OPTION NAME=VALUE...: takes a reading of the accounts that OPTION selects, and succeeds once each stream
# has had equal replicas in one. The script never judges a difference: after eight readings, it stops at one that has not
# changed and that the plan does not allow for, and leaves any other to stretchc and the operator
replicas_match() {
  option=$1; shift
  reading=$(all_ours "$option" --streams --config --limit=1000000 | unequal_replicas "$@") || return 1
  [ "$readings" -gt 0 ] || { unequal=$reading; unchanged=$reading; }
  readings=$((readings + 1))
  unequal=$(printf '%s\n' "$reading" | of_streams 1 "$unequal")
  unchanged=$(printf '%s\n' "$reading" | grep -xF -e "$unchanged")
  [ -n "$unequal" ] || return 0
  [ "$readings" -ge 8 ] || return 1
  printf '%s\n' "$unequal" | awk -F '\t' '{ print "   " $1 ": " $2 "." }'
  if [ "$DAMAGE_ALLOWED" != '*' ] && [ -n "$(printf '%s\n' "$unchanged" | of_streams 0 "$DAMAGE_ALLOWED")" ]; then
    fail 'this step could lose messages or bring deleted ones back, because replicas differ. It was not performed. Create a new plan: it repairs the stream first, or lists these messages as data at risk'
  fi
  confirm '`stretchc status` reports no difference between these replicas, other than what the plan lists as data at risk' 'If it does, this step could lose messages: stop, and create a new plan.'
}
# of_streams 1|0 LINES: keeps the lines whose stream begins one of the given lines (1), or none of them (0)
of_streams() {
  WANTED=$1 LINES_OF_STREAMS=$2 awk -F '\t' '
    BEGIN { for (i = split(ENVIRON["LINES_OF_STREAMS"], line, "\n"); i; i--) { split(line[i], field, "\t"); listed[field[1]] = 1 } }
    NF && ($1 in listed) == ENVIRON["WANTED"]'
}

# census: Checks that the expected servers are up before any change is made.
if begin census 'Preflight check'; then
  nats server list --context=admin
  nats server report jetstream --sort=name --context=admin
  holds() { jetstream_up emea_1 emea_2 emea_3; }
  await 30 '`emea_1`, `emea_2`, `emea_3` are up' holds
  holds() { unreachable us_1 us_1.1 us_2 us_2.1 us_3 us_3.1 us_4; }
  await 30 '`us_1`, `us_1.1`, `us_2`, `us_2.1`, `us_3`, `us_3.1`, `us_4` are unreachable' holds
  finish census
fi

# attest-us: Failing over from servers that are only partitioned causes split-brain: they keep acknowledging messages, which are later lost. stretchc cannot tell a partition from an outage.
if begin attest-us 'Confirm that the unreachable servers are down or fenced'; then
  unreachable us_1 us_1.1 us_2 us_2.1 us_3 us_3.1 us_4 || fail 'this step is unsafe because a server that must be down is up: us_1 or us_1.1 or us_2 or us_2.1 or us_3 or us_3.1 or us_4'
  manual_step 'check directly, not through NATS, that the servers are permanently down, or fenced so that they cannot restart or reconnect'
  finish attest-us
fi

# copy-stores: These stores have the last replicas of streams that lost their quorum.
if begin copy-stores 'Back up the JetStream store of emea_1'; then
  holds() { jetstream_up emea_1; }
  await 600 '`emea_1` is up' holds
  manual_step 'copy the store directory of each of these servers, without stopping the server: emea_1. Follow symbolic links (`cp -aL`), and check that no copy is empty.'
  finish copy-stores
fi

# start-emea_4: The arbiter's vote helps the meta group regain its quorum.
if begin start-emea_4 'Start arbiter emea_4 in site emea (empty store)'; then
  applied() { jetstream_up emea_4; }
  if ! applied; then
    holds() { jetstream_up emea_1 emea_2 emea_3; }
    await 600 '`emea_1`, `emea_2`, `emea_3` are up' holds
    unreachable us_1 us_1.1 us_2 us_2.1 us_3 us_3.1 us_4 || fail 'this step is unsafe because a server that must be down is up: us_1 or us_1.1 or us_2 or us_2.1 or us_3 or us_3.1 or us_4'
    manual_step 'in site emea, as emea_4: start `nats-server -c OUT/STRETCH/arbiters/emea_4.conf`, where OUT is the output directory of `stretchc compile` or `stretchc arbiter`; its store directory is ./data/emea_4. The store directory must be empty or absent: rename an existing one first.'
  fi
  holds() { jetstream_up emea_4; }
  await 600 '`emea_4` is up' holds
  finish start-emea_4
fi

# await-leader: Requests can fail until the election is complete.
if begin await-leader 'Wait for the election of a meta leader'; then
  holds() { led; }
  await 180 'the meta group has one leader and a quorum' holds
  finish await-leader
fi

# move-APP-foo: The stream has no quorum (1/3 replicas). The stream moves before the lost peers are removed, because on nats-server 2.14 and earlier the other order can block it permanently.
if begin move-APP-foo 'Move stream APP/foo to placement dc:2'; then
  applied() { placed '"dc:2"' APP foo; }
  if ! applied; then
    holds() { led; }
    await 60 'the meta group has one leader and a quorum' holds
    holds() { held_by emea_1 5 APP foo; }
    await 60 '`emea_1` has a replica of `APP/foo` up to sequence 5' holds
    await 60 'Move stream APP/foo to placement dc:2' nats stream edit -f --tag=dc:2 --context=APP foo
  fi
  holds() { placed '"dc:2"' APP foo; }
  await 60 'stream `APP/foo` has the placement tags `dc:2`' holds
  finish move-APP-foo
fi

# move-APP-em2: The stream accepts writes, but its placement has too few servers for all replicas. The stream moves before the lost peers are removed, because on nats-server 2.14 and earlier the other order can block it permanently.
if begin move-APP-em2 'Move stream APP/em2 to placement dc:2'; then
  applied() { placed '"dc:2"' APP em2; }
  if ! applied; then
    holds() { led; }
    await 60 'the meta group has one leader and a quorum' holds
    holds() { held_by emea_2 5 APP em2; }
    await 60 '`emea_2` has a replica of `APP/em2` up to sequence 5' holds
    readings=0
    await 60 'the replicas have the same messages' replicas_match --account=APP STREAM=em2
    await 60 'Move stream APP/em2 to placement dc:2' keeping_metadata --context=APP em2 nats stream edit -f --tag=dc:2 --metadata=stretchc.former_tags=ha:2 --metadata=stretchc.given_tags=dc:2 --context=APP em2
  fi
  holds() { placed '"dc:2"' APP em2; }
  await 60 'stream `APP/em2` has the placement tags `dc:2`' holds
  finish move-APP-em2
fi

# await-APP-foo: The stream must be fully replicated before the failover continues.
if begin await-APP-foo 'Wait until stream APP/foo is fully replicated'; then
  holds() { fully_replicated 3 5 nats stream info --context=APP foo; }
  await 60 'stream `APP/foo` has a leader and 3 current replicas at sequence 5 or later, and its durable consumers are fully replicated' holds
  no_consumers nats stream info --context=APP foo || confirm 'stream `APP/foo` has a leader and 3 current replicas at sequence 5 or later, and its durable consumers are fully replicated' 'This script checked the stream. Check its consumers with `nats consumer report --context=APP foo`.'
  holds() { off us_1 nats stream info --context=APP foo && off us_2 nats stream info --context=APP foo; }
  await 60 'stream `APP/foo` has no replica on `us_1`, `us_2`' holds
  finish await-APP-foo
fi

# await-APP-em2: The stream must be fully replicated before the failover continues.
if begin await-APP-em2 'Wait until stream APP/em2 is fully replicated'; then
  holds() { fully_replicated 3 5 nats stream info --context=APP em2; }
  await 60 'stream `APP/em2` has a leader and 3 current replicas at sequence 5 or later, and its durable consumers are fully replicated' holds
  no_consumers nats stream info --context=APP em2 || confirm 'stream `APP/em2` has a leader and 3 current replicas at sequence 5 or later, and its durable consumers are fully replicated' 'This script checked the stream. Check its consumers with `nats consumer report --context=APP em2`.'
  holds() { off us_3 nats stream info --context=APP em2; }
  await 60 'stream `APP/em2` has no replica on `us_3`' holds
  finish await-APP-em2
fi

# remove-us_1: A lost peer counts toward the quorum until it is removed. Peers are removed one at a time.
if begin remove-us_1 'Remove peer us_1 from the meta group'; then
  applied() { without us_1; }
  if ! applied; then
    holds() { led; }
    await 30 'the meta group has one leader and a quorum' holds
    unreachable us_1 || fail 'this step is unsafe because a server that must be down is up: us_1'
    await 30 'Remove peer us_1 from the meta group' gone us_1 if_unreachable us_1 nats server raft peer-remove -f us_1 --context=admin
  fi
  holds() { without us_1; }
  await 30 '`us_1` is not a peer of the meta group' holds
  finish remove-us_1
fi

# remove-us_2: A lost peer counts toward the quorum until it is removed. Peers are removed one at a time.
if begin remove-us_2 'Remove peer us_2 from the meta group'; then
  applied() { without us_2; }
  if ! applied; then
    holds() { led; }
    await 30 'the meta group has one leader and a quorum' holds
    unreachable us_2 || fail 'this step is unsafe because a server that must be down is up: us_2'
    await 30 'Remove peer us_2 from the meta group' gone us_2 if_unreachable us_2 nats server raft peer-remove -f us_2 --context=admin
  fi
  holds() { without us_2; }
  await 30 '`us_2` is not a peer of the meta group' holds
  finish remove-us_2
fi

# remove-us_3: A lost peer counts toward the quorum until it is removed. Peers are removed one at a time.
if begin remove-us_3 'Remove peer us_3 from the meta group'; then
  applied() { without us_3; }
  if ! applied; then
    holds() { led; }
    await 30 'the meta group has one leader and a quorum' holds
    unreachable us_3 || fail 'this step is unsafe because a server that must be down is up: us_3'
    await 30 'Remove peer us_3 from the meta group' gone us_3 if_unreachable us_3 nats server raft peer-remove -f us_3 --context=admin
  fi
  holds() { without us_3; }
  await 30 '`us_3` is not a peer of the meta group' holds
  finish remove-us_3
fi

# lead-meta: The meta leader must not be on an arbiter that is being removed.
if begin lead-meta 'Move the meta leader to emea_1 or emea_2 or emea_3'; then
  applied() { among emea_1 emea_2 emea_3; }
  if ! applied; then
    holds() { led; }
    await 180 'the meta group has one leader and a quorum' holds
    step_down nats server raft step-down -f --context=admin
  fi
  holds() { among emea_1 emea_2 emea_3; }
  await 180 'the meta leader is one of `emea_1`, `emea_2`, `emea_3`' holds
  finish lead-meta
fi

# remove-emea_4: The arbiter is not needed once the lost peers are removed. The removal disables its JetStream.
if begin remove-emea_4 'Remove peer emea_4 from the meta group'; then
  applied() { without emea_4; }
  if ! applied; then
    holds() { among emea_1 emea_2 emea_3; }
    await 30 'the meta leader is one of `emea_1`, `emea_2`, `emea_3`' holds
    holds() { led; }
    await 30 'the meta group has one leader and a quorum' holds
    await 30 'Remove peer emea_4 from the meta group' gone emea_4 nats server raft peer-remove -f emea_4 --context=admin
  fi
  holds() { without emea_4; }
  await 30 '`emea_4` is not a peer of the meta group' holds
  finish remove-emea_4
fi

# stop-emea_4: The arbiter is no longer a peer of the meta group.
if begin stop-emea_4 'Stop arbiter emea_4'; then
  holds() { without emea_4; }
  await 600 '`emea_4` is not a peer of the meta group' holds
  manual_step 'stop the nats-server process of emea_4 on its host, and disable its automatic restart'
  holds() { unreachable emea_4; }
  await 600 '`emea_4` is unreachable' holds
  finish stop-emea_4
fi

# verify: Runs the checks of `stretchc verify`, except those that need the lost servers.
if begin verify 'Verify the cluster after the failover'; then
  holds() { led; }
  await 60 'the meta group has one leader and a quorum' holds
  nats server report jetstream --sort=name --context=admin
  confirm 'there is one meta leader, and every peer is online' 'For a complete check, run `stretchc verify`.'
  finish verify
fi

rm -f -- "$PROGRESS"
say 'Runbook complete.'
