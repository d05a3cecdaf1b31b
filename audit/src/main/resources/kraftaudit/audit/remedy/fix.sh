#!/bin/sh
{ # The shell reads up to the closing brace before it runs anything, so a copy that was cut off fails.
#
# The commands for the steps of PLAN.md. Run it on the nodes that a step names, as Kafka's user or as root:
#
#     sh fix.sh --dry-run STEP     checks everything, and prints what it would change
#     sh fix.sh STEP               does it
#
# It deletes nothing. Log directories are changed by fix.jar, which needs Java 17, and only if they are those that were audited.
# A step that was interrupted can be run again.
# It reads these variables:
#
#     OLD      a folder for what is moved aside: outside the log directories, and best on the same disk
#     CONFIG   the node's server.properties, if its log directories are not where the copies say, or to leave out other nodes
#     DATA     a log directory, for the same case. Run the step once for each
#     KAFKA    where Kafka is installed, for steps that use its tools
#     BROKER   host:port of a running broker, if not the registered address
#     CLIENT   a file with client settings for those tools, if they need any
#     START    the command that starts this node, such as "systemctl start kafka", for steps that start one
#     STOP     the command that stops it
set -eu
FIX=$(cd "$(dirname "$0")" && pwd)

# ---- The steps ----

@STEPS@

# ---- What they are made of ----

@FUNCTIONS@

# Runs those parts of a step that are meant for this machine.
parts() {
  here=
  for part in "$@"; do
    set +e
    (set -e; "$part")
    status=$?
    set -e
    case $status in 0) here=yes ;; 3) ;; *) exit 1 ;; esac
  done
  [ -n "$here" ] || no 'no log directory of this step is here. Run it on a node that the step names, with DATA set to the log directory, or CONFIG to its server.properties. If the node has several log directories, the step may only concern another one'
}

DRY_RUN= VERIFY= RECEIPTS=
if [ "${1:-}" = --dry-run ]; then DRY_RUN=yes; shift; fi
[ $# -eq 1 ] || set -- ''
CONFIG_AS_GIVEN=${CONFIG:-}
case ${CONFIG:-/} in /*) ;; *) CONFIG=$PWD/$CONFIG ;; esac
case ${1:-} in
@CASES@
  *) echo "usage: sh $0 [--dry-run] STEP, where STEP is one of: @NUMBERS@" >&2; exit 2 ;;
esac
case $DRY_RUN$1 in [0-9]*) echo "Step $1 is done here." >&2 ;; esac
}
