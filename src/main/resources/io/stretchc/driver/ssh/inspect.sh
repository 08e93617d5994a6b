# Reports the state of a host, and changes nothing. A line is "[SECTION]" or "KEY VALUE". Of secrets, only digests are
# reported.

report() {
    printf '%s %s\n' "$1" "$2"
}

# Reports standard input in Base64.
report_text() {
    report "$1" "$(base64 -w 0)"
}

report_if() {
    key=$1
    shift
    if "$@" >/dev/null 2>&1; then
        report "$key" true
    fi
}

# inspect_host OLDEST_SYSTEMD. Ends the script on an older systemd, which cannot answer the other queries.
inspect_host() {
    echo '[host]'
    version=$(systemctl show --property=Version)
    version=$(printf %s "$version" | sed 's/^[^0-9]*//; s/[^0-9].*//')
    report systemd "$version"
    [ "$version" -ge "$1" ] || exit 0
    report machine "$(uname -m)"
    report time "$(date +%s)"
    report free "$(free_space "$root")"
    list_listeners | while read -r port _; do
        report port $((0x$port))
    done
    for cluster_root in $roots; do
        inspect_cluster "$cluster_root"
    done
    for cluster_root in $roots; do
        for file in "$cluster_root"/servers/*/unit; do
            if [ -f "$file" ]; then
                select_server "$(basename "$(dirname "$file")")"
                inspect_managed_server
            fi
        done
    done
}

inspect_cluster() {
    for file in "$1"/binaries/*/nats-server; do
        [ ! -x "$file" ] || report binary "$(basename "$(dirname "$file")") $file"
    done
    for file in "$1"/lost/*; do
        case $file in
        *.stretchc-new) ;;
        *) [ ! -f "$file" ] || report lost "${file##*/} $(cat "$file")" ;;
        esac
    done
}

inspect_process() {
    if is_running; then
        report running true
        for port in $(list_ports_of_process "$pid"); do
            report port "$port"
        done
    fi
    report_if fenced test -e "$directory/fenced"
}

# Prints the user and the address of each URL in a list, however that is quoted and ordered.
list_peers() {
    tr -d "\"'\\\\[]" | tr ', ' '\n\n' | sed -n 's#.*://\([^:@]*\).*@#\1@#p' | sort -u
}

inspect_managed_server() {
    echo "[server $instance]"
    report managed true
    report cluster "${root##*/}"
    inspect_process
    for setting in name role site hosts; do
        read_setting "$setting" | report_text "$setting"
    done
    for setting in setup epoch rolled-back; do
        report "$setting" "$(read_setting "$setting")"
    done
    [ ! -e "$directory/previous" ] || report changed-by "$(read_setting changed-by)"
    [ ! -e "$directory/replaced/plan" ] || report changed-by "$(read_setting replaced/plan)"
    report_if enabled systemctl is-enabled "$boot_unit"
    report_if first-start test -e "$directory/first-start"
    report_if adopted test -e "$directory/adopted"
    report version "$(read_setting current/version)"
    read_setting current/config/nats.conf | report_text configuration
    read_setting current/accounts.conf | report_text accounts
    report modified "$(stat -c %Y "$directory/current/config/nats.conf" "$directory/current/accounts.conf" 2>/dev/null |
        sort -n | tail -n 1)"
    while IFS= read -r line; do
        report variable "${line%%=*} $(printf %s "$line" | digest)"
        case $line in
        *://*) report peers "${line%%=*} $(printf '%s\n' "$line" | list_peers | digest)" ;;
        esac
    done <"$directory/current/environment"
    (cd "$directory/current" && find . -type f -exec sha256sum {} +) | while read -r sum path; do
        report file "${path#./} $sum"
    done
    inspect_store "$instance" "$(read_setting store)"
}

# inspect_unmanaged_server INSTANCE UNIT
inspect_unmanaged_server() {
    select_server "$1"
    [ ! -e "$directory/unit" ] || return 0
    select_unmanaged_unit "$2"
    [ "$unit" = "$2" ] && [ "$(unit_property LoadState)" != not-found ] || return 0
    echo "[server $instance]"
    report unmanaged true
    inspect_process
    if [ "$pid" != 0 ]; then
        report_text arguments <"/proc/$pid/cmdline"
        printf %s "$(readlink "/proc/$pid/cwd")" | report_text directory
        report version "$("/proc/$pid/exe" --version | sed 's/.*: v//')"
    fi
}

# inspect_store INSTANCE PATH
inspect_store() {
    echo "[store $1]"
    printf %s "$2" | report_text path
    report_if data may_have_data "$2"
    report set-aside "$(next_set_aside_name "$2")"
    report free "$(free_space "$2")"
}

# Reports the digest of a file that a configuration refers to, and the certificates in it.
inspect_file() {
    [ -f "$1" ] || return 0
    echo "[file $1]"
    report digest "$(digest <"$1")"
    sed -n '/-----BEGIN CERTIFICATE-----/,/-----END CERTIFICATE-----/p' "$1" | report_text certificates
}

read_file() {
    echo '[file]'
    [ ! -f "$1" ] || report_text content <"$1"
}

# Reports what a port of this host responds until it closes: exchange_bytes ADDRESS PORT SKIPS_GREETING BASE64.
exchange_bytes() {
    echo '[exchange]'
    timeout 10 bash -c 'exec 3<>"/dev/tcp/$1/$2" && { [ "$3" = false ] || read -r _ <&3; } &&
        printf %s "$4" | base64 -d >&3 && cat <&3' bash "$@" | report_text response
}

# Prints a line if a port accepts a connection from this host: probe_port HOST PORT.
probe_port() {
    timeout 3 bash -c ': <"/dev/tcp/$1/$2" && echo open' bash "$1" "$2" 2>/dev/null || true
}

# Reports the value that a variable has in the running server. Only a rotation of passwords needs that.
read_variable() {
    echo '[variable]'
    ! is_running || tr '\0' '\n' <"/proc/$pid/environ" | sed -n "s/^$1=//p" | tr -d '\n' | report_text value
}
