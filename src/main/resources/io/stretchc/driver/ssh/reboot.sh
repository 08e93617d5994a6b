# Reboots a host once for each plan. The host records the plan, and a marker that only the boot removes.

report_reboot() {
    echo '[reboot]'
    if [ "$(cat "$root/rebooted-by" 2>/dev/null)" = "$plan" ]; then
        report requested true
        report_if finished test ! -e "$permits/.before-reboot"
    fi
}

# reboot_host INSTANCE... If systemd refuses, the servers start again.
reboot_host() {
    [ "$(systemctl is-system-running)" != stopping ] || return 0
    mkdir -p "$permits"
    : >"$permits/.before-reboot"
    record=$root/rebooted-by
    write_file "$record" 644 0 "$(printf %s "$plan" | base64)"
    for name; do
        select_server "$name"
        stop_unit
    done
    ! systemctl --no-block reboot 2>&1 || return 0
    rm -f "$record"
    for name; do
        select_server "$name"
        start_unit || echo "$unit did not start again."
    done
    return 1
}

# Starts a server after the reboot, unless its boot check has. A volume may take a while to mount.
resume_server() {
    store=$(read_setting store)
    waited=0
    while [ -e "$directory/needs-store" ] && ! has_data "$store"; do
        if [ "$waited" -ge "$START_STALL_SECONDS" ]; then
            echo "The store $store is empty or not mounted."
            exit "$START_FAILED"
        fi
        sleep 1
        waited=$((waited + 1))
    done
    is_running || start_unit || {
        print_log
        exit "$START_FAILED"
    }
}
