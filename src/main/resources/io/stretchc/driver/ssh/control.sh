# Starts, stops and fences servers, and looks after their stores.

fence_file() {
    echo "/etc/systemd/system/$unit.d/stretchc-fenced.conf"
}

# The unit starts only while its permit exists, which a boot removes.
grant_permit() {
    mkdir -p "$permits"
    : >"$permit"
}

enable_at_boot() {
    systemctl --quiet enable "$boot_unit"
    sync /etc/systemd/system/multi-user.target.wants
}

# Only a managed server is sure to have units that can be disabled.
disable_at_boot() {
    if [ -e "$directory/unit" ]; then
        systemctl --quiet disable --now "$boot_unit"
    else
        systemctl --quiet disable --now "$boot_unit" 2>/dev/null || true
        systemctl --quiet disable -- "$unit" 2>/dev/null || true
    fi
}

require_stopped() {
    if is_running; then
        echo "$unit is still running."
        exit 1
    fi
}

# Sends SIGTERM first, because the unit's own signal begins lame duck mode, which takes up to two minutes.
terminate_unit() {
    if is_running; then
        kill -TERM "$pid" 2>/dev/null || true
    fi
    [ "$(unit_property LoadState)" = not-found ] || systemctl stop -- "$unit"
    require_stopped
}

# The installed revision may be the next one already. The binary runs as the owner of the process, who can replace it.
print_running_version() {
    runuser --user="$(stat -c %U "/proc/$pid")" -- /proc/self/fd/3 --version 3<"/proc/$pid/exe"
}

# Stops a server that may rejoin its cluster with its store.
stop_unit() {
    if is_running && needs_lame_duck_mode "$(print_running_version 2>/dev/null)"; then
        stop_after_jetstream "$pid"
    fi
    terminate_unit
}

has_client_port() {
    list_ports_of_process "$started_pid" | grep -qx "$(read_setting current/port)"
}

print_started_pid() {
    [ -d "/proc/$started_pid" ] && echo "$started_pid"
}

# Succeeds once the server has opened its client port and stays up.
await_server() {
    is_running || return 1
    started_pid=$pid
    await_start has_client_port print_started_pid || return 1
    sleep 0.3 # Some versions open the route port after the client port.
    is_running && [ "$pid" = "$started_pid" ]
}

start_unit() {
    started_at=$(date +%s.%6N)
    grant_permit
    systemctl reset-failed -- "$unit" 2>/dev/null || true
    systemctl start -- "$unit" 2>&1 && await_server
}

print_log() {
    journalctl --sync 2>/dev/null || true
    journalctl --quiet --no-pager --output=cat --lines=12 --since="@$started_at" --unit="$unit" || true
}

# Prints the errors and warnings among the last lines that nats-server has logged: print_end_of_log LINES.
print_end_of_log() {
    journalctl --sync 2>/dev/null || true
    journalctl --quiet --no-pager --output=cat --lines="$1" "_SYSTEMD_UNIT=$(unit_property Id)" |
        grep -E '\[(WRN|ERR|FTL)\]' | tail -n 100 || true
}

# Mounts the volumes that systemd would mount for a store when its server starts, so that their content is seen first.
mount_store() {
    mount_point=$1
    while [ "$mount_point" != "$(dirname "$mount_point")" ]; do
        mount_unit=$(systemd-escape --path --suffix=mount "$mount_point")
        definition=$(systemctl show --value --property=FragmentPath -- "$mount_unit")
        [ -z "$definition" ] || systemctl start -- "$mount_unit"
        mount_point=$(dirname "$mount_point")
    done
}

# Renames the data inside the store directory, which may be a mount point.
set_aside_store() {
    mount_store "$1"
    if may_have_data "$1"; then
        target=$1/$(next_set_aside_name "$1")
        mkdir -p "$target"
        chmod 700 "$target"
        mv -T "$1/jetstream" "$target/jetstream"
        echo "The old store is now in $target."
    fi
}

# Ends the script if a store is empty, since its streams would come back without their messages.
require_data() {
    mount_store "$1"
    if ! has_data "$1"; then
        echo "The store $1 is empty or not mounted."
        exit 1
    fi
}

# Ends the script if the server runs, since its store and its revision must then stay as they are.
exit_if_running() {
    if is_running; then
        enable_at_boot
        rm -f "$directory/first-start"
        exit "$ALREADY_RUNNING"
    fi
}

# The boot check must not start the server while its store is replaced.
stop_boot_check() {
    systemctl stop "$boot_unit" 2>/dev/null || true
    terminate_unit
}

unfence() {
    if [ -e "$directory/fenced" ]; then
        rm -f "$(fence_file)"
        systemctl --quiet unmask -- "$unit"
        systemctl daemon-reload
        rm -f "$directory/fenced"
    fi
}

# start_server EPOCH
start_server() {
    create_user
    store=$(read_setting store)
    mount_store "$store"
    [ -d "$store" ] || install -d -m 750 "$store"
    has_data "$store" || chown "$user:$group" "$store"
    unfence
    write_setting epoch "$1"
    was_enabled=$(systemctl is-enabled "$boot_unit" || true)
    enable_at_boot
    if ! start_unit; then
        print_log
        terminate_unit
        [ "$was_enabled" = enabled ] || disable_at_boot
        exit "$START_FAILED"
    fi
    rm -f "$directory/first-start"
}

restart_server() {
    stop_unit
    ! start_unit || return 0
    print_log
    terminate_unit
    exit "$START_FAILED"
}

reload_server() {
    is_running || {
        echo "$unit is not running."
        return 1
    }
    kill -HUP "$pid"
}

stop_server() {
    disable_at_boot
    rm -f "$permit"
    stop_unit
}

# systemd cannot mask a unit whose file is in /etc, as adopted ones are. The drop-in refuses their start instead.
fence_server() {
    # These need no disk, which may be read-only or full. Without its permit, the unit cannot start before a boot.
    systemctl stop "$boot_unit" 2>/dev/null || true
    rm -f "$permit"
    terminate_unit
    write_setting fenced ''
    write_file "$(fence_file)" 644 0 "$(printf '[Unit]\nAssertPathExists=!%s\n' "$directory/fenced" | base64)"
    stop_server
    systemctl --quiet mask -- "$unit" 2>/dev/null || true
    systemctl daemon-reload
    require_stopped
}

# record_loss INSTANCE EPOCH. A boot check reads the record in the directory of its own cluster.
record_loss() {
    for cluster_root in ${roots:-$root}; do
        write_file "$cluster_root/lost/$1" 644 0 "$(printf %s "$2" | base64)"
    done
}
