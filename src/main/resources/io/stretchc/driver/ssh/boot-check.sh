# Starts a server after a boot, once there is evidence that its site was not declared lost.
#
# A site is declared lost only while all of its servers are down. A server runs only if `stretchc apply` or this
# script has started it. So a running server of the same site is that evidence, and in a lost site none can be first.
set -eu
directory=$1
permit=$2
unit=$(cat "$directory/unit")

# Each line of `witnesses` has the address of another server, and the name that it must report as JSON.
find_running_witness() {
    while read -r address name; do
        case $(read_greeting "$address" </dev/null) in
        *"\"server_name\":$name,"*'"jetstream":true'*)
            echo "$name is running at $address."
            return 0
            ;;
        esac
    done <"$directory/witnesses"
    return 1
}

# Succeeds if the server may start. Prints the reason in either case.
check_evidence() {
    store=$(cat "$directory/store")
    if [ ! -e "$directory/witnesses" ]; then
        echo "This server needs no boot check."
    elif [ -z "$(ls -A "$store/jetstream" 2>/dev/null)" ]; then
        echo "The store $store is empty or not mounted."
        return 1
    elif ! find_running_witness; then
        echo "No other server of this site is running, so the site may have been declared lost."
        return 1
    fi
}

last_reason=
until [ -e "$permit" ] || [ -e "$directory/fenced" ]; do
    if reason=$(check_evidence); then
        echo "Starting $unit. $reason"
        mkdir -p "${permit%/*}"
        : >"$permit"
        exec systemctl start "$unit"
    fi
    [ "$reason" = "$last_reason" ] || echo "$unit stays stopped. $reason Run \`stretchc plan\` to start it."
    last_reason=$reason
    sleep 5
done
