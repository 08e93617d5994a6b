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
