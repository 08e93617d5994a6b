# Succeeds if the server of a pod may start: check_evidence INSTANCE EPOCH WITNESSES OTHER_SITES. Each line of
# OTHER_SITES has the name of one site, and its sources as HOST/CLUSTER.
read_greeting() {
    timeout 3 nc "$1" "$2" </dev/null | head -n 1
}

# Prints the first complete record of lost servers that one of these sources serves.
read_loss_record() {
    for source in "$@"; do
        record=$(timeout 3 nc "${source%/*}" "$LOSS_RECORD_PORT" </dev/null)
        case $record in
        "(lost servers of ${source##*/})"*"$RECORD_FOOTER")
            printf '%s\n' "$record"
            return 0
            ;;
        esac
    done
    return 1
}

# Any other site can have recorded a failover, so all must answer, except those that this site knows to be lost. No
# record names a stand-in: it is lost with HOSTING_SITE.
ask_other_sites() {
    while read -r site sources; do
        [ -n "$sources" ] || continue
        # The shell itself reports each `nc` that times out, which would bury the reason in the log of the pod.
        if record=$(read_loss_record $sources 2>/dev/null); then
            if [ "$(read_epoch "$1" "$record")" -gt "$2" ] || is_site_lost "$HOSTING_SITE" "$record"; then
                echo "This server was declared lost."
                return 1
            fi
        elif ! is_site_lost "$site" "$OWN_RECORD"; then
            echo "No other server of this site is running, and another site does not answer on port $LOSS_RECORD_PORT."
            return 1
        fi
    done
    echo "No other site has declared this server lost."
}

check_evidence() {
    if rm "$PERMIT" 2>/dev/null; then
        return 0
    fi
    if reason=$(printf %s "$3" | find_running_witness || printf '%s\n' "$4" | ask_other_sites "$1" "$2"); then
        echo "Starting the server. $reason"
        rm -f "$PERMIT.refusal"
        return 0
    fi
    [ "$reason" = "$(cat "$PERMIT.refusal" 2>/dev/null)" ] || echo "The server stays stopped. $reason Run \`stretchc plan\`."
    echo "$reason" >"$PERMIT.refusal"
    return 1
}
