# Waits for a server to start: await_start IS_LISTENING PRINT_PID. The second command fails once the server has ended.
# Loading a large store takes any time, so the wait also fails only after $START_STALL_SECONDS without reading a MiB.
await_start() {
    bytes_at_progress=0
    deadline=$(($(date +%s) + START_STALL_SECONDS))
    until "$1"; do
        starting_pid=$("$2") || return 1
        bytes_read=$(sed -n 's/^rchar: //p' "/proc/$starting_pid/io" 2>/dev/null) || true
        if [ $((${bytes_read:-0} - bytes_at_progress)) -ge 1048576 ]; then
            bytes_at_progress=$bytes_read
            deadline=$(($(date +%s) + START_STALL_SECONDS))
        fi
        [ "$(date +%s)" -le "$deadline" ] || return 1
        sleep 0.1
    done
}
