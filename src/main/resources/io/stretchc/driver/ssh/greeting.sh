# Prints the INFO line with which a NATS server greets clients at an address; nothing if there is no answer.
# A POSIX shell cannot open a TCP connection, so systemd's socket proxy does.
read_greeting() (
    address=$1
    directory=$(mktemp -d /run/stretchc-greeting.XXXXXX)
    proxy=/usr/lib/systemd/systemd-socket-proxyd
    [ -x "$proxy" ] || proxy=/lib/systemd/systemd-socket-proxyd
    systemd-socket-activate --listen="$directory/socket" "$proxy" "$address" >/dev/null 2>&1 &
    proxy_pid=$!
    while [ ! -S "$directory/socket" ] && kill -0 "$proxy_pid" 2>/dev/null; do
        sleep 0.05
    done
    : >"$directory/line"
    systemd-run --quiet --collect --service-type=oneshot --property=TimeoutStartSec=3 --property=LogLevelMax=crit \
        --property="StandardInput=file:$directory/socket" --property="StandardOutput=file:$directory/socket" \
        sh -c "head -n 1 >$directory/line" >/dev/null 2>&1 || true
    kill "$proxy_pid" 2>/dev/null || true
    cat "$directory/line"
    rm -rf "$directory"
)
