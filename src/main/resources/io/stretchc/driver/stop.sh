# Stops a server without losing the purges that it has not applied yet, on the versions where that is possible.

is_at_least() {
    printf '%s\n' "$2" "$1" | sort -c -t . -k 1,1n -k 2,2n -k 3,3n 2>/dev/null
}

# needs_lame_duck_mode OUTPUT, which is that of `nats-server --version`. An unknown version is taken to need it.
needs_lame_duck_mode() {
    case $1 in
    *': v'[0-9]*) ;;
    *) return 0 ;;
    esac
    for range in $LAME_DUCK_VERSIONS; do
        if is_at_least "${1##*: v}" "${range%:*}" && ! is_at_least "${1##*: v}" "${range#*:}"; then
            return 0
        fi
    done
    return 1
}

# A process whose files cannot be listed may have one, unless it has ended.
may_have_open_raft_log() {
    case $(ls -l "/proc/$1/fd" 2>/dev/null) in
    *"$RAFT_DIRECTORY"*) return 0 ;;
    *' -> '*) return 1 ;;
    *) grep -qs . "/proc/$1/cmdline" ;;
    esac
}

# stop_after_jetstream PID. It does not wait for the clients to leave. Lame duck mode ignores SIGTERM, but not SIGINT.
stop_after_jetstream() {
    kill -USR2 "$1" 2>/dev/null || return 0
    deadline=$(($(date +%s) + JETSTREAM_SHUTDOWN_SECONDS))
    while may_have_open_raft_log "$1" && [ "$(date +%s)" -le "$deadline" ]; do
        sleep 0.05
    done
    kill -INT "$1" 2>/dev/null || true
}
