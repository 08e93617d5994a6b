# What all operations of the ssh driver share. They run as root, and $root is the directory of the cluster.
set -eu
umask 022
PATH=$PATH:/usr/sbin:/sbin
LC_ALL=C
export PATH LC_ALL

# Sets $roots to the directories that this host has of a topology: find_roots NAME DIRECTORY... Each cluster of a
# super-cluster has its own. One that the topology no longer declares is found by the name that it has recorded.
roots=
find_roots() {
    topology=$1
    shift
    for candidate in "${root%/*}"/*; do
        case " $* " in
        *" $candidate "*) ;;
        *) [ -f "$candidate/super-cluster" ] && [ "$(cat "$candidate/super-cluster")" = "$topology" ] || continue ;;
        esac
        roots="$roots $candidate"
    done
}

# Selects the server that the following functions work on. One that is installed stays in its directory.
select_server() {
    instance=$1
    for candidate in $roots; do
        if [ -e "$candidate/servers/$instance/unit" ]; then
            root=$candidate
            permits=${permits%/*}/${root##*/}
        fi
    done
    directory=$root/servers/$instance
    permit=$permits/$instance
    boot_unit=nats-$instance-boot.service
    unit=$(read_setting unit "nats-$instance.service")
}

# Selects the unit of a server that was installed without stretchc, unless another server has adopted that unit.
select_unmanaged_unit() {
    for candidate in ${roots:-$root}; do
        ! grep -qsxF -- "$1" "$candidate"/servers/*/unit || return 0
    done
    [ -e "$directory/unit" ] || unit=$1
}

read_setting() {
    cat "$directory/$1" 2>/dev/null || printf %s "${2:-}"
}

unit_property() {
    systemctl show --value --property="$1" -- "$unit"
}

# Sets $pid, which is 0 unless the server runs. Ends the script if systemd cannot be asked.
is_running() {
    pid=$(unit_property MainPID) && [ -n "$pid" ] || {
        echo "Cannot ask systemd about $unit." >&2
        exit 1
    }
    [ "$pid" != 0 ]
}

# Prints the port, in hexadecimal, and the inode of each listening TCP socket.
list_listeners() {
    grep -hs ' 0A ' /proc/net/tcp /proc/net/tcp6 | while read -r _ address _ _ _ _ _ _ _ inode _; do
        echo "${address#*:} $inode"
    done
}

list_ports_of_process() {
    sockets=$(ls -l "/proc/$1/fd" 2>/dev/null || true)
    list_listeners | while read -r port inode; do
        case $sockets in
        *"socket:[$inode]"*) echo $((0x$port)) ;;
        esac
    done
}

has_data() {
    [ -n "$(ls -A "$1/jetstream" 2>/dev/null)" ]
}

# A store that cannot be read is not known to be empty.
may_have_data() {
    [ -e "$1" ] || return 1
    ls -A "$1" >/dev/null || return 0
    [ -e "$1/jetstream" ] || return 1
    entries=$(ls -A "$1/jetstream") || return 0
    [ -n "$entries" ]
}

next_set_aside_name() {
    number=1
    while [ -e "$1/set-aside.$number/jetstream" ]; do
        number=$((number + 1))
    done
    echo "set-aside.$number"
}

# Prints the free space in KiB of the file system that has, or would have, a path.
free_space() {
    existing=$1
    while [ ! -e "$existing" ]; do
        existing=$(dirname "$existing")
    done
    echo $(($(stat -f -c '%a * %S' "$existing") / 1024))
}

digest() {
    sha256sum | cut -d ' ' -f 1
}

# Replaces a file atomically: write_file PATH MODE GROUP BASE64. printf is built in, so no process has the content as
# an argument.
write_file() {
    mkdir -p "$(dirname "$1")"
    (umask 077 && printf %s "$4" | base64 -d >"$1.stretchc-new")
    chgrp "$3" "$1.stretchc-new"
    chmod "$2" "$1.stretchc-new"
    sync "$1.stretchc-new"
    mv -f "$1.stretchc-new" "$1"
}

write_setting() {
    write_file "$directory/$1" 644 0 "$(printf %s "$2" | base64)"
}

# An operation of an interrupted apply may still be running, so changes wait for each other.
lock_host() {
    exec 9>/run/stretchc-changes.lock
    flock 9
}
