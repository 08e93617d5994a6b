# Operations on the directory $store of a running server, which may delete its files at any time. They work with GNU
# coreutils and with BusyBox. Lists of files go through xargs, since they can be too long for one command.
set -eu
umask 077
tab=$(printf '\t')

with_files() {
    command=$1
    shift
    [ $# = 0 ] || printf '%s\0' "$@" | xargs -0 sh -ec "$command" sh
}

enter_store() {
    cd "$store" && mkdir -p "$1" || exit
    export target="$1"
}

# Prints the files below some paths that have more than $links links. stat fails only for a file that is gone.
print_files() {
    export links format="file$tab%s$tab%Y$tab%n"
    with_files '
        for path; do
            shift
            [ ! -e "$path" ] && [ ! -L "$path" ] || set -- "$@" "$path"
        done
        [ $# = 0 ] || find -L "$@" \
            -type l -exec sh -c "echo \"\$1 is a symbolic link whose target is missing\" >&2; exit 1" sh {} + -o \
            -type f -links "+$links" -exec sh -c "stat -L -c \"\$format\" \"\$@\" 2>/dev/null || true" sh {} +' "$@"
}

print_store() {
    [ -e "$store" ] || return 0
    cd "$store" || exit
    [ ! -e jetstream ] || [ -z "$(ls -A jetstream)" ] || echo data
    stat -f -c "free$tab%a$tab%S" . || exit
    for backup in copy.*; do
        [ ! -e "$backup" ] || printf 'backup\t%s\n' "$backup"
    done
    [ -e "$base" ] || return 0
    cd "$base" || exit
    # find fails if a directory disappears while it is read.
    files=$(print_files "$@" 2>/dev/null) || files=$(print_files "$@" 2>/dev/null) || files=$(print_files "$@") || exit
    [ -z "$files" ] || printf '%s\n' "$files"
}

# list_files BASE LINKS PATH...
list_files() {
    base=$1
    links=$2
    shift 2
    listing=$(print_store "$@")
    printf %s "$listing" | gzip | base64
}

# reflink_files TARGET FILE... Fails if the file system has no reflinks. The caller copies what is left out.
reflink_files() {
    enter_store "$1"
    shift
    echo probe >"$target/probe" || exit
    supported=true
    cp --reflink=always "$target/probe" "$target/probe.clone" 2>/dev/null || supported=false
    rm -f "$target/probe" "$target/probe.clone"
    $supported || return 1
    with_files 'cp -Lp --reflink=always --parents "$@" "$target" 2>/dev/null ||
        for file; do [ -s "$target/$file" ] || rm -f "$target/$file"; done' "$@"
}

# link_files TARGET FILE... The caller copies what is left out.
link_files() {
    enter_store "$1"
    shift
    with_files 'cp -lL --parents "$@" "$target" 2>/dev/null || true' "$@"
}

# copy_files TARGET FILE... After a failure, the files are copied one by one, to tell deleted ones from errors.
copy_files() {
    enter_store "$1"
    shift
    with_files '
        (cd "$target" && rm -f "$@")
        cp -Lp --parents "$@" "$target" 2>/dev/null ||
            for file; do
                rm -f "$target/$file"
                [ ! -e "$file" ] || cp -Lp --parents "$file" "$target" || [ ! -e "$file" ]
            done' "$@"
}

# commit_backup DIRECTORY BACKUP MARKER TEXT
commit_backup() {
    cd "$store"
    printf %s "$4" >"$1/$3"
    [ ! -e "$2" ]
    mv "$1" "$2"
    sync -f "$2"
}

# unlink_files BACKUP FILE... Replaces hard links by copies that keep the time of the last change.
unlink_files() {
    cd "$store/$1"
    shift
    trap 'rm -f new-block' EXIT
    for file; do
        cp -p "$file" new-block
        cmp "$file" new-block >&2
        sync new-block
        mv -f new-block "$file"
    done
}

delete_path() {
    cd "$store"
    rm -rf "./${1:?}"
}

print_sizes() {
    sizes=$(find "./$1" -type f -exec stat -c '%s %h' {} +) || exit
    modified=$(stat -c %Y "./$1") || exit
    printf '%s\n' "$sizes" | {
        bytes=0 linked=0
        while read -r size links; do
            bytes=$((bytes + ${size:-0}))
            [ "${links:-1}" = 1 ] || linked=$((linked + size))
        done
        printf '%s\t%s\t%s\t%s\n' "$1" "$bytes" "$linked" "$modified"
    }
}

print_measurement() {
    [ -e "$store" ] || return 0
    cd "$store" || exit
    device=$(stat -c %d .) || exit
    stat -f -c "$device$tab%b$tab%a$tab%S" . || exit
    for prefix; do
        for name in "$prefix"*; do
            [ ! -d "$name" ] || [ -L "$name" ] || print_sizes "$name" || exit
        done
    done
}

# measure_store PREFIX...
measure_store() {
    listing=$(print_measurement "$@")
    printf %s "$listing" | gzip | base64
}

refuse() {
    echo "$1" >&2
    exit 1
}

# Prints the real paths of a data directory, and of the targets of its symbolic links, each with a final slash.
print_used_paths() {
    [ -e "$1" ] || return 0
    find -L "$1" -maxdepth 4 -type d -exec sh -ec '
        for path; do
            [ ! -L "$path" ] && [ "$path" != "$0" ] || printf "%s/\n" "$(readlink -f "$path")"
        done' "$1" {} +
}

# prune_directory NAME PARTIAL_SUFFIX STORE...
prune_directory() {
    name=$1
    partial=${1%"$2"}$2
    shift 2
    cd "$store"
    [ -d "$name" ] && [ ! -L "$name" ] || refuse "it is not a directory"
    real=$(readlink -f "./$name")
    for other; do
        # find fails if a directory disappears while it is read.
        data=$other/jetstream
        used=$(print_used_paths "$data" 2>/dev/null) || used=$(print_used_paths "$data" 2>/dev/null) ||
            used=$(print_used_paths "$data")
        case $used in *"$real/"*) refuse "the store $other uses it" ;; esac
    done
    mounts=$(sed 's/\\040/ /g' /proc/self/mountinfo)
    case $mounts in *" $real "* | *" $real/"*) refuse "a file system is mounted in it" ;; esac
    if [ "$name" != "$partial" ]; then
        [ ! -e "$partial" ] && [ ! -L "$partial" ] || refuse "$partial is in the way"
        mv "./$name" "./$partial"
    fi
    rm -rf "./$partial"
}
