# Starts a server after a boot, once its store is there, and there is evidence that its site was not declared lost.
set -eu
directory=$1
permit=$2
unit=$(cat "$directory/unit")

# Succeeds if the server may start. Prints the reason in either case.
check_evidence() {
    store=$(cat "$directory/store")
    if [ -e "$directory/needs-store" ] && [ -z "$(ls -A "$store/jetstream" 2>/dev/null)" ]; then
        echo "The store $store is empty or not mounted."
        return 1
    elif [ ! -e "$directory/witnesses" ]; then
        echo "This server needs no witness."
    elif ! find_running_witness <"$directory/witnesses"; then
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
