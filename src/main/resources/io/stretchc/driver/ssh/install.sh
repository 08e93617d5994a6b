# Installs servers. A revision is a directory with everything that a server starts with: its binary, configuration and
# variables. A new one is built in $stage, tested, and made current by replacing one symbolic link.

# The user of a server that is installed or adopted stays the same.
select_user() {
    user=$(read_setting user "$service_user")
    if [ ! -e "$directory/user" ] && is_running; then
        user=$(unit_property User)
        user=${user:-root}
    fi
}

# A unit's own group replaces the primary group of its user.
select_group() {
    group=$(unit_property Group)
    [ -n "$group" ] || group=$(id -g "$user")
}

create_user() {
    select_user
    id "$user" >/dev/null 2>&1 || useradd --system --no-create-home --home-dir "$home" --shell /bin/false "$user"
    select_group
    [ -d "$home" ] || install -d -m 750 -o "$user" -g "$group" "$home"
}

# Copies an uploaded binary, or that of another cluster, to its place: install_binary VERSION PATH.
install_binary() {
    if [ ! -x "$root/binaries/$1/nats-server" ]; then
        mkdir -p "$root/binaries/$1"
        cp -p "$2" "$root/binaries/$1/nats-server.stretchc-new"
        sync "$root/binaries/$1/nats-server.stretchc-new"
        mv -f "$root/binaries/$1/nats-server.stretchc-new" "$root/binaries/$1/nats-server"
    fi
}

begin_stage() {
    rm -rf "$stage"
    mkdir -p "$stage/config"
    chmod 750 "$stage"
    [ ! -e "$directory/current" ] || cp -a "$directory/current/." "$stage"
    chgrp -hR "$group" "$stage"
    [ -e "$stage/environment" ] || write_file "$stage/environment" 600 0 ''
}

begin_revision() {
    create_user
    stage=$directory/revisions/new
    begin_stage
}

# Begins a revision that is only tested, and leaves nothing behind: begin_trial DIRECTORY.
begin_trial() {
    select_user
    id "$user" >/dev/null 2>&1 || user=root
    select_group
    stage=$1
    trap 'rm -rf "$stage"' EXIT
    begin_stage
}

# stage_file PATH BASE64
stage_file() {
    write_file "$stage/$1" 640 "$group" "$2"
}

# stage_binary VERSION PATH
stage_binary() {
    ln -sfn "$2" "$stage/nats-server"
    printf %s "$1" >"$stage/version"
    reported=$("$stage/nats-server" --version 2>&1) || true
    if [ "$reported" != "nats-server: v$1" ]; then
        echo "The binary does not report version $1 on this host: $reported"
        exit "$INVALID"
    fi
}

# stage_variable NAME BASE64_OF_LINE
stage_variable() {
    lines=$({ grep -v "^$1=" "$stage/environment" || true; printf %s "$2" | base64 -d; echo; } | sort | base64)
    write_file "$stage/environment" 600 0 "$lines"
}

unstage_variable() {
    lines=$({ grep -v "^$1=" "$stage/environment" || true; } | base64)
    write_file "$stage/environment" 600 0 "$lines"
}

# Takes a variable from the environment of the running process, quoted as for systemd.
stage_variable_of_process() {
    line=$(tr '\0' '\n' <"/proc/$(unit_property MainPID)/environ" | grep "^$1=" | sed 's/["\\$`]/\\&/g; s/=/="/; s/$/"/')
    [ -z "$line" ] || stage_variable "$1" "$(printf %s "$line" | base64)"
}

# Takes a variable from another server of this host: inherit_variable NAME INSTANCE UNMANAGED_UNIT.
inherit_variable() (
    select_server "$2"
    [ -z "$3" ] || select_unmanaged_unit "$3"
    stage_variable_of_process "$1"
)

# Takes an included file from another server of this host: inherit_file PATH INSTANCE.
inherit_file() {
    content=$(select_server "$2" && base64 <"$directory/current/$1")
    stage_file "$1" "$content"
}

# Copies the binary of the running process: stage_binary_of_process VERSION PATH.
stage_binary_of_process() {
    if [ ! -x "$2" ]; then
        mkdir -p "$(dirname "$2")"
        install -m 755 "/proc/$(unit_property MainPID)/exe" "$2.stretchc-new"
        mv -f "$2.stretchc-new" "$2"
    fi
    stage_binary "$1" "$2"
}

# Installs a certificate or key, whose path the topology gives: install_file PATH BASE64. If the script ends before the
# revision is committed, the old files return.
install_file() {
    trap restore_replaced_files EXIT
    [ ! -f "$1" ] || keep_replaced_file "$1"
    write_file "$1" 640 "$group" "$2"
}

# Keeps what a file had before this plan, until another plan replaces files of this server.
keep_replaced_file() {
    if [ "$(read_setting replaced/plan)" != "$plan" ]; then
        rm -rf "$directory/replaced"
        install -d -m 700 "$directory/replaced"
        write_setting replaced/plan "$plan"
    fi
    [ -e "$directory/replaced/files$1" ] || copy_file "$1" "$directory/replaced/files$1"
}

restore_replaced_files() {
    [ "$(read_setting replaced/plan)" = "$plan" ] || return 0
    find "$directory/replaced" -path '*/replaced/files/*' -type f ! -name '*.stretchc-new' | while IFS= read -r copy; do
        copy_file "$copy" "${copy#"$directory/replaced/files"}"
    done
    rm -rf "$directory/replaced"
}

# Copies a file atomically, with its owner and mode: copy_file FROM TO.
copy_file() {
    mkdir -p "$(dirname "$2")"
    cp -p "$1" "$2.stretchc-new"
    sync "$2.stretchc-new"
    mv -f "$2.stretchc-new" "$2"
}

# Tests with the user and the groups of the unit.
test_stage() (
    cd "$home" 2>/dev/null || cd /
    set -- --user="$user"
    for member_of in "$group" $(unit_property SupplementaryGroups) $(id -G "$user" | cut -s -d ' ' -f 2-); do
        name=$(getent group "$member_of" | cut -d : -f 1)
        [ -z "$name" ] || set -- "$@" --supp-group="$name"
        [ -z "$name" ] || [ "$member_of" != "$group" ] || set -- "$@" --group="$name"
    done
    set -a
    . "$stage/environment"
    output=$(runuser "$@" -- "$stage/nats-server" -t -c "$stage/config/nats.conf" 2>&1) || {
        printf '%s\n' "$output"
        exit "$INVALID"
    }
)

# Lets systemd run the boot check's search for a witness, with a temporary server on loopback as that witness:
# try_boot_check FUNCTIONS. It then has the same environment and SELinux domain as after a boot.
try_boot_check() {
    timeout 60 "$stage/nats-server" --addr 127.0.0.1 --port -1 --server_name trial --jetstream \
        --store_dir "$stage/store" --pid "$stage/pid" >/dev/null 2>&1 9>&- &
    trial=$!
    port=
    while [ -z "$port" ] && kill -0 "$trial" 2>/dev/null; do
        sleep 0.05
        [ ! -s "$stage/pid" ] || port=$(list_ports_of_process "$(cat "$stage/pid")")
    done
    printf '%s\n' "$1" "echo '127.0.0.1:$port \"trial\"' | find_running_witness" >"$stage/boot-check"
    result=0
    systemd-run --quiet --collect --service-type=oneshot /bin/sh "$stage/boot-check" || result=$BOOT_CHECK_FAILED
    kill "$trial" 2>/dev/null || true
    wait "$trial" || true
    return "$result"
}

revision_digest() {
    (cd "$1" && find . -type f -exec sha256sum {} + | sort | digest)
}

switch_link() {
    ln -sfn "$2" "$directory/$1.stretchc-new"
    mv -fT "$directory/$1.stretchc-new" "$directory/$1"
    sync "$directory"
}

# Makes the stage the current revision. Repeating that with the same content keeps the previous revision.
commit_revision() {
    trap - EXIT
    content=$(revision_digest "$stage")
    revision=revisions/$(printf %.12s "$content")
    replaced=$(readlink "$directory/current" || true)
    rm -f "$directory/rolled-back"
    if [ -n "$replaced" ] && [ "$(revision_digest "$directory/current")" = "$content" ]; then
        rm -rf "$stage"
        return 0
    fi
    # A revision that was edited on the host still has the name of its original content.
    [ "$revision" != "$replaced" ] || revision=$revision.restored
    rm -rf "${directory:?}/$revision"
    mv "$stage" "$directory/$revision"
    sync "$directory/$revision/version" "$directory/$revision" "$directory/revisions"
    [ -z "$replaced" ] || switch_link previous "$replaced"
    write_setting changed-by "$plan"
    switch_link current "$revision"
    for old in "$directory"/revisions/*; do
        case revisions/${old##*/} in
        "$revision" | "$replaced") ;;
        *) rm -rf "$old" ;;
        esac
    done
}

# Undoes what this plan has changed.
restore_previous_revision() {
    write_setting rolled-back "$plan"
    restore_replaced_files
    if [ -e "$directory/previous" ] && [ "$(read_setting changed-by)" = "$plan" ]; then
        switch_link current "$(readlink "$directory/previous")"
        rm -f "$directory/previous"
    fi
}

# Refuses to adopt a server if that would lose its configuration: check_redirection PATH KEPT BASE64. An interrupted
# adoption has left the same content in KEPT, or has already replaced PATH.
check_redirection() {
    if [ -e "$2" ] && [ "$(digest <"$1")" != "$(digest <"$2")" ] && [ "$(base64 -w 0 <"$1")" != "$3" ]; then
        echo "$2 is left from an earlier adoption, and differs from $1. Move it away."
        exit 1
    fi
}

# Makes the file that an adopted server reads include its current revision: redirect_configuration PATH KEPT BASE64.
redirect_configuration() {
    check_redirection "$@"
    [ -e "$2" ] || copy_file "$1" "$2"
    write_file "$1" 644 0 "$3"
}

# Ends the installation or adoption of a server. From here on, it counts as managed.
finish_setup() {
    systemctl daemon-reload
    select_group
    chgrp -hR "$group" "$directory/revisions"
    write_setting user "$user"
    write_setting setup "$1"
    write_setting unit "$unit"
}

mark_first_start() {
    [ -e "$directory/epoch" ] || write_setting first-start ''
}
