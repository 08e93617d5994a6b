# Prints the epoch that a record has for a name, or 0: read_epoch NAME RECORD. Each line has a name and its epoch.
read_epoch() {
    found_epoch=$(printf '%s\n' "$2" | while read -r key number; do [ "$key" != "$1" ] || echo "$number"; done)
    echo "${found_epoch:-0}"
}

# Succeeds if a record says that a site was declared lost, and has not returned: is_site_lost SITE RECORD.
is_site_lost() {
    [ "$(read_epoch "site@$1" "$2")" -gt "$(read_epoch "return@$1" "$2")" ]
}
