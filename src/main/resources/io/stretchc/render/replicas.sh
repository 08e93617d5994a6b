# replica_pairs NAME=VALUE...: reads the reports of the servers. For each two replicas of a stream with a leader, prints
# the stream, what removes its messages, and of both: the server, its message count, and its first and last sequence.
#   STREAM    only this stream; otherwise those with a replica on SERVER, and of them only those with this STORAGE
#   SERVER    the server whose replica the step discards
#   REPLICAS  the number of replicas after the step, if it scales the stream
# The streams in LOSS_APPROVED are left out. For those in DAMAGE_ALLOWED, only the leader must be complete, and only if
# the step discards another replica.
replica_pairs() {
  env STREAM= SERVER= STORAGE= REPLICAS= LOSS_APPROVED="$LOSS_APPROVED" DAMAGE_ALLOWED="$DAMAGE_ALLOWED" "$@" awk '
    function after(from, key, at) { return (at = index(from, key)) ? substr(from, at + length(key)) : "" }
    function text(from, key) { from = after(from, "\"" key "\":\""); return match(from, /^([^"\\]|\\.)*/) ? substr(from, 1, RLENGTH) : "" }
    function number(from, key) { return sprintf("%.0f", after(from, "\"" key "\":") + 0) }
    function listed(list, id) { return list == "*" || index("\n" list "\n", "\n" id "\n") }
    {
      server = text($0, "name")
      gsub(/[{]"name":"([^"\\]|\\.)*","(id":|created":|cluster":[{])/, "\n&")
      count = split($0, part, "\n")
      for (i = 2; i <= count; i++) {
        state = after(part[i], "\"state\":{")
        if (state == "") { account = text(part[i], "id"); continue }
        if (ENVIRON["STREAM"] != "" && text(part[i], "name") != ENVIRON["STREAM"]) continue
        id = account "/" text(part[i], "name")
        replica[id, server] = server "\t" number(state, "messages") "\t" number(state, "first_seq") "\t" number(state, "last_seq")
        holders[id] = holders[id] "\t" server
        if (text(part[i], "leader") == server) { leader[id] = server; report[id] = part[i] }
      }
    }
    END {
      for (id in leader) {
        on_server = (id, ENVIRON["SERVER"]) in replica
        if (ENVIRON["STREAM"] == "" && !on_server || listed(ENVIRON["LOSS_APPROVED"], id)) continue
        if (ENVIRON["STORAGE"] != "" && text(report[id], "storage") != ENVIRON["STORAGE"]) continue
        count = 0
        for (i = split(holders[id], holder, "\t"); i > 1; i--) {
          if (holder[i] == leader[id] || index(report[id], "{\"name\":\"" holder[i] "\",\"current\":")) peer[++count] = holder[i]
        }
        discards = ENVIRON["SERVER"] != "" ? on_server && leader[id] != ENVIRON["SERVER"] : ENVIRON["REPLICAS"] + 0 < count
        removal = "limits"
        if (report[id] ~ /"max_age":[1-9]|"allow_msg_ttl":true/) removal = "expiry"
        if (report[id] ~ /"retention":"(workqueue|interest)"/) removal = "acks"
        for (i = 1; i <= count; i++) {
          if (listed(ENVIRON["DAMAGE_ALLOWED"], id) && !(discards && peer[i] == leader[id])) continue
          for (j = 1; j <= count; j++) if (i != j) print id "\t" removal "\t" replica[id, peer[i]] "\t" replica[id, peer[j]]
        }
      }
      exit NR == 0
    }'
}
# judge_pairs: reads the pairs of several readings, each of which begins with an empty line. Healthy replicas pass through
# the same states, so one lacks messages only if every reading of it is worse than every reading of another. Fails with 1
# while that is undecided, with 2 if it is confirmed, and with 3 if acknowledgements could explain it.
judge_pairs() {
  awk -F '\t' '
    function always_above(measure, own, other) {
      if (!((pair, measure) in least) || own < least[pair, measure]) least[pair, measure] = own
      if (!((pair, measure) in most) || other > most[pair, measure]) most[pair, measure] = other
      return least[pair, measure] > most[pair, measure]
    }
    function gaps(messages, first, last) { return messages ? last - first + 1 - messages : 0 }
    !NF { undecided = 0; lacking = unacknowledged = ""; next }
    {
      pair = $1 FS $3 FS $7
      worse = always_above("removed", $6 - $4, $10 - $8) + always_above("fewer", -$4, -$8)
      worse += always_above("gaps", gaps($4, $5, $6), gaps($8, $9, $10)) && ($5 >= $9 || $4 <= $8)
      # In a bucket that grows, each sequence by which the other replica is ahead may be a new message.
      surplus = $2 == "limits" && gaps($8, $9, $10) ? $8 - $4 - ($10 > $6 ? $10 - $6 : 0) : 0
      worse += always_above("surplus", surplus, 0)
      catching_up = always_above("behind", -$6, -$10) + always_above("ahead", $6, $10)
      if (!worse || !$8) next
      if (catching_up || ++confirmations[pair] < 8) { undecided = 1; next }
      found = sprintf("   %s: %s has %s messages, sequences %s to %s; %s has %s messages, sequences %s to %s.\n", $1, $3, $4, $5, $6, $7, $8, $9, $10)
      if ($2 == "acks" && $5 > $9) unacknowledged = unacknowledged found; else lacking = lacking found
    }
    END {
      if (undecided && lacking == "") exit 1
      printf "%s%s", lacking, unacknowledged
      exit lacking != "" ? 2 : unacknowledged != "" ? 3 : 0
    }'
}
# replicas_match OPTION NAME=VALUE...: adds a reading of the accounts that OPTION selects to `readings`, and succeeds
# once they show that no replica lacks messages. It stops the script if one does
replicas_match() {
  option=$1; shift
  reading=$(all_ours "$option" --streams --config --limit=1000000 | replica_pairs "$@") || return 1
  readings=$(printf '%s\n\n%s' "$readings" "$reading")
  [ -n "$reading" ] || return 0
  printf '%s\n' "$readings" | judge_pairs
  case $? in
    0) return 0 ;;
    2) fail 'this step could lose messages, because a replica lacks some. It was not performed. Create a new plan: it repairs the stream first, or lists these messages as data at risk' ;;
    3) confirm 'consumers have acknowledged the messages before the later first sequence' 'See `nats consumer report`. If not, this step could lose them: stop, and create a new plan.' ;;
    *) return 1 ;;
  esac
}
