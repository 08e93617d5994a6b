#!/bin/sh
# Backs up a cluster, uploads the backups with restic, expires old snapshots, and publishes the metric for the alert
# JetStreamBackupStale. See "Scheduled backups" in the manual for its variables.
#
#   stretchc-backup.sh TOPOLOGY DIRECTORY [OPTION...]     The options are passed to `stretchc backup`.
set -eu
if [ $# -lt 2 ]; then
  echo "Usage: $0 TOPOLOGY DIRECTORY [OPTION...]" >&2
  exit 2
fi
topology=$1
(umask 077 && mkdir -p "$2")
state=$(cd "$2" && pwd)
shift 2
: "${RESTIC_REPOSITORY:?}"
export RESTIC_CACHE_DIR="$state/cache"
metric=stretchc_stream_saved_timestamp_seconds
result=0

# With exit code 3, some streams have kept their earlier backups. The others must still leave the machine.
save() {
  stretchc backup "$topology" --out "$state/streams" --prune "$@" || result=$?
  [ "$result" = 0 ] || [ "$result" = 3 ]
}

# The host is fixed, because each pod has another name. `unlock` removes only the locks of runs that have ended.
upload() {
  restic unlock && (cd "$state" && restic backup --host stretchc --exclude .partial streams)
}

expire() {
  restic forget --host stretchc --group-by host --keep-within "${KEEP_WITHIN:-30d}" --prune
}

# measure DIRECTORY: the other metrics of `status` are left out, because they would be out of date most of the time.
measure() {
  stretchc status "$topology" --format openmetrics --backups "$1" >"$state/status.prom" || return
  grep "$metric" "$state/status.prom" >"$state/backup.prom" || [ $? = 1 ]
}

publish() {
  if [ -n "${METRICS_FILE:-}" ]; then
    install -m 644 "$state/backup.prom" "$METRICS_FILE.tmp"
    mv "$METRICS_FILE.tmp" "$METRICS_FILE"
  fi
  if [ -n "${PUSHGATEWAY_URL:-}" ]; then
    curl --silent --show-error --fail --max-time 60 --request PUT --data-binary "@$state/backup.prom" "$PUSHGATEWAY_URL"
  fi
}

# Only an upload advances the metric. Until the first one, it says that no stream has a backup.
if save "$@" && upload; then
  measure "$state/streams" || result=1
  expire || result=1
else
  result=1
  mkdir -p "$state/empty"
  [ -f "$state/backup.prom" ] || measure "$state/empty"
fi
publish
exit "$result"
