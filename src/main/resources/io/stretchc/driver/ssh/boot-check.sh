# Starts a server after a boot, once its store is there, and there is evidence that its site was not declared lost.
set -eu
directory=$1
permit=$2
unit=$(cat "$directory/unit")

# Each line of the file other-sites has a site, and one of its servers in the form of a witness.
are_other_sites_lost() {
    [ -s "$directory/other-sites" ] || return 1
    record=$(for file in "$directory"/../../lost/*; do [ ! -f "$file" ] || echo "${file##*/} $(cat "$file")"; done)
    while read -r site _; do
        is_site_lost "$site" "$record" || return 1
    done <"$directory/other-sites"
}

# Asks all at once, because a host that is down takes seconds.
list_running_in_other_sites() {
    while read -r _ server; do
        printf '%s\n' "$server" | find_running_witness &
    done <"$directory/other-sites"
    wait
}

# Succeeds if the server may start. Prints the reason in either case.
check_evidence() {
    store=$(cat "$directory/store")
    if [ -e "$directory/needs-store" ] && [ -z "$(ls -A "$store/jetstream" 2>/dev/null)" ]; then
        echo "The store $store is empty or not mounted."
        return 1
    elif [ ! -e "$directory/witnesses" ]; then
        echo "This server needs no witness."
    elif find_running_witness <"$directory/witnesses"; then
        return 0
    elif ! are_other_sites_lost; then
        echo "No other server of this site is running, so the site may have been declared lost."
        return 1
    elif [ -n "$(list_running_in_other_sites)" ]; then
        echo "A site that was declared lost is running, and may have failed over from this one."
        return 1
    else
        echo "All other sites were declared lost."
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
