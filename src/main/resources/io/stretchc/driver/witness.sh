# Succeeds if another server of the site is running. Each line of the input has the address of one, and the name that it
# must report as JSON.
#
# A site is declared lost only while all of its servers are down. A server runs only if `stretchc apply` or a boot check
# has started it. So a running server is evidence that its site is not lost, and in a lost site none can be first.
find_running_witness() {
    while read -r address name; do
        witness_host=$(printf %s "${address%:*}" | tr -d '[]')
        case $(read_greeting "$witness_host" "${address##*:}" 2>/dev/null) in
        *"\"server_name\":$name,"*'"jetstream":true'*)
            echo "$name is running at $address."
            return 0
            ;;
        esac
    done
    return 1
}
