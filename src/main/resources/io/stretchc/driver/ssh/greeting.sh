# Prints the INFO line with which a NATS server greets clients: read_greeting HOST PORT. Without an answer, it prints
# nothing. A POSIX shell cannot open a TCP connection, and SELinux does not let systemd's socket proxy do it.
read_greeting() {
    timeout 3 bash -c 'head -n 1 <"/dev/tcp/$1/$2"' bash "$1" "$2" </dev/null || true
}
