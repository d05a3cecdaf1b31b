no() {
  echo "STOPPED: $*" >&2
  exit 1
}

# Every change goes through here, so that a dry run changes nothing.
run() {
  if [ -n "${DRY_RUN:-}" ]; then echo "would run: $*"; else "$@"; fi
}

# setting FILE KEY prints a value as Java reads it: with continued lines and escapes, and the last one wins.
setting() {
  KEY=$2 awk '
    function plain(text,  out, c) {
      for (out = ""; text != ""; text = substr(text, 2)) {
        c = substr(text, 1, 1)
        if (c == "\\") { text = substr(text, 2); c = substr(text, 1, 1) }
        out = out c
      }
      return out
    }
    { sub(/\r$/, ""); sub(/^[ \t\f]+/, "") }
    line == "" && /^[#!]/ { next }
    { line = line $0 }
    match(line, /\\+$/) && RLENGTH % 2 { line = substr(line, 1, length(line) - 1); next }
    match(line, /^([^ \t\f=:\\]|\\.)+/) && plain(substr(line, 1, RLENGTH)) == ENVIRON["KEY"] {
      value = substr(line, RLENGTH + 1); sub(/^[ \t\f]*[=:]?[ \t\f]*/, "", value)
      value = plain(value); sub(/[ \t]+$/, "", value)
    }
    { line = "" }
    END { print value }' "$1"
}

# The log directories that $CONFIG names, one on each line.
configured_directories() {
  [ -n "${CONFIG:-}" ] || return 0
  dirs=$(setting "$CONFIG" log.dirs)
  echo "$(setting "$CONFIG" metadata.log.dir),${dirs:-$(setting "$CONFIG" log.dir)}" | tr , '\n' | sed 's/^ *//; s/ *$//'
}

node_id() {
  id=$(setting "$1" node.id)
  echo "${id:-$(setting "$1" broker.id)}"
}

# is_directory DIRECTORY NODE CLUSTER_ID DIRECTORY_ID. Without meta.properties, only the settings tell whose it is.
is_directory() {
  [ -d "$1" ] || return 1
  if [ -n "$4" ]; then
    [ -r "$1/meta.properties" ] && [ "$(setting "$1/meta.properties" directory.id)" = "$4" ]
  elif [ -n "$3" ]; then
    [ -r "$1/meta.properties" ] && [ "$(setting "$1/meta.properties" cluster.id)" = "$3" ] &&
      [ "$(node_id "$1/meta.properties")" = "$2" ]
  else
    [ -n "${CONFIG:-}" ] && [ "$(node_id "$CONFIG")" = "$2" ] && configured_directories | grep -qxF -e "${1%/}" -e "${1%/}/"
  fi
}

# is_of_other_node NODE PATH tells whether $CONFIG has another node's id, and does not name this log directory either.
is_of_other_node() {
  [ -n "${CONFIG:-}" ] || return 1
  case $(node_id "$CONFIG") in '' | *[!0-9]* | "$1") return 1 ;; esac
  ! configured_directories | grep -qxF -e "${2%/}" -e "${2%/}/"
}

# locate NODE CLUSTER_ID DIRECTORY_ID PATH prints the log directory that was copied, if it is on this machine.
# Whoever sets DATA for fix.sh may be practising on a copy, so the original path does not count then.
# Nor does it with the CONFIG of another node, because several nodes can share a machine.
locate() {
  {
    # Without directory ids, only its path tells a node's second log directory from the first.
    [ -z "${data_from_config:-}" ] || configured_directories | grep -xF -e "${4%/}" -e "${4%/}/" || :
    echo "${DATA:-}"
    [ -z "$3" ] || configured_directories
    [ -n "${FIX:+${DATA:-}}" ] || is_of_other_node "$1" "$4" || echo "$4"
  } | while IFS= read -r dir; do
    if is_directory "$dir" "$1" "$2" "$3"; then echo "$dir"; break; fi
  done
}

# enter takes the same arguments, and changes to that directory. Four more give the identity that the step will write.
enter() {
  found=$(locate "$@")
  if [ -z "$found" ] && [ $# -gt 4 ]; then shift 4; found=$(locate "$@"); fi
  [ -n "$found" ] || [ -z "${FIX:-}" ] || exit 3
  [ -n "$found" ] || no 'another log directory'
  cd "$found"
}

# Kafka holds a lock on this file while it runs. Only Linux shows that.
must_be_stopped() {
  [ -e .lock ] || return 0
  for file in /proc/[0-9]*/fd/*; do
    [ ! "$file" -ef .lock ] || no 'Kafka is running'
  done
  [ -r /proc/locks ] || return 0
  device=$(stat -c %d .lock)
  lock=$(printf ' %02x:%02x:%s ' $((device >> 8 & 4095)) $((device & 255 | device >> 12 & 1048320)) "$(stat -c %i .lock)")
  if grep -qF "$lock" /proc/locks; then no 'Kafka is running'; fi
}

# Kafka refuses to start with a foreign folder in a log directory, and deletes one in a partition's folder with it.
old_must_be_outside() {
  case ${OLD:-} in /*) ;; *) no 'set OLD to the full path of a folder outside the log directories' ;; esac
  dir=$OLD
  while [ -n "$dir" ]; do
    [ "$dir" != "${1%/}" ] && [ ! "$dir" -ef "$1" ] && [ ! -e "$dir/meta.properties" ] || no 'OLD is inside a log directory'
    dir=${dir%/*}
  done
}

# begin NAME names the folder $keep in $OLD for everything that a pasted block moves aside. No change is made twice.
begin() {
  old_must_be_outside .
  keep=$OLD/$1
  [ ! -e "$keep.done" ] || no 'done before'
  [ ! -e "$keep" ] || no "an earlier run of this step did not finish; what it moved is in $keep"
}

open_keep() {
  run mkdir -p "$OLD"
  run mkdir -m 700 "$keep"
}

# A recovery starts a broker only if these notes show that its folders were saved or repaired.
note_done() {
  [ -n "${DRY_RUN:-}" ] || { mkdir -p "$OLD"; touch "$OLD/$1.done"; }
}

must_be_empty() {
  [ -z "$(find "./$1" -name '*.log' -size +0)" ] || no "$1 is not empty"
}

must_be_unused() {
  [ -z "$(find . -name lost+found -prune -o -type f \( -name '*.log' -size +0 -o -name '0*.checkpoint' \
    ! -name '00000000000000000000-*' \) -print)" ] || no 'this directory has records: copy the whole of it, and repeat the audit'
}

# The log start goes by the partition's name, so it can be that of another folder. Kafka deletes what lies below it.
must_start_at() {
  [ -e log-start-offset-checkpoint ] || return 0
  NAME=$1 awk -v start="$2" '$1 "-" $2 == ENVIRON["NAME"] && $3 > start + 0 { exit 1 }' log-start-offset-checkpoint ||
    no "Kafka would truncate $1 at its log start: set that to 0 in log-start-offset-checkpoint"
}

# Kafka builds the indexes again.
move_indexes() {
  [ -d "./$1" ] || no "$1 is not where it was when the node was copied: copy it again, and repeat the audit"
  run mkdir -p "$keep/$1"
  run find "./$1" -name '*index' ! -name '*.txnindex' -exec mv {} "$keep/$1/" ';'
}

# write_file NAME LINE... never overwrites. The lines are only ids, so everybody may read them.
write_file() (
  name=$1
  shift
  umask 022
  set -C
  printf '%s\n' "$@" >"./$name"
)

# program NAME NODE CLUSTER_ID DIRECTORY_ID COMMAND... runs the repair program in this log directory.
# If the node has several log directories, $log_dirs lists them, so that the program can check all their locks.
program() {
  java=${JAVA_HOME:+$JAVA_HOME/bin/}java
  command -v "$java" >/dev/null || no 'this step needs Java 17: put it on the PATH, or set JAVA_HOME'
  [ -r "${FIX:?}/fix.jar" ] || no "$FIX/fix.jar is missing: copy the whole folder of the plan"
  mode=real
  [ -z "${DRY_RUN:-}" ] || mode=dry
  [ -z "${VERIFY:-}" ] || mode=verify
  # A copy of a log directory has the same files, but another inode, in whichever container either is mounted.
  inode=$(ls -di . | tr -dc 0-9)
  case ${5:-}:${RECEIPTS:-} in
    release:*"verified $1 (inode $inode)"*) ;;
    release:?*) no "verified.txt has no receipt from $PWD, only from a copy of it. $(new_receipts)" ;;
  esac
  LC_ALL=C.UTF-8 "$java" -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Dlog.dirs="${log_dirs:-}" -Dinode="$inode" \
    -cp "$FIX/fix.jar" kraftaudit.audit.remedy.fix.Fix "$mode" "$PWD" "${OLD:-}" "$@" && return
  [ $? = 4 ] || no 'fix.jar did not finish: copy the folder of the plan again, check for Java 17, and repeat this step'
  exit 1
}

# report_failure NAME prints a line if this part fails, which overrules what an earlier run has added to verified.txt.
report_failure() {
  verifying=$1
  trap 'case $? in 0 | 3) ;; *) echo "failed $verifying" ;; esac' EXIT
}

new_receipts() {
  echo 'Receipts of a practice run do not count. Begin a new verified.txt, and run the steps that print receipts again on all nodes'
}

# all_verified NAME... reads what the nodes printed when they verified their parts. Each name begins with its node.
all_verified() {
  [ ! -t 0 ] || no 'this step reads the receipts of all nodes: end the command with < verified.txt'
  said=${RECEIPTS:-$(tr -d '\r')}
  twice=$(echo "$said" | sed -n 's/.*: verified \([^ ]*\) (inode /\1 /p' | sort -u | sed 's/ .*//' | uniq -d)
  [ -z "$twice" ] || no "do not start yet. verified.txt has receipts from two copies of one log directory. $(new_receipts)"
  # Within $( ), bash 3.2 needs both parentheses of a pattern.
  missing=$(for name in "$@"; do
    last=$said
    case $said in (*"failed $name"*) last=$(echo "$said" | grep -F -e "failed $name" -e "verified $name" | tail -n 1) ;; esac
    case $last in (*"verified $name"*) ;; (*) echo "${name%%-*}" ;; esac
  done | sed 's/node//' | sort -nu)
  [ -z "$missing" ] || no "do not start yet. The repair was not verified on these nodes: $(id_ranges $missing)"
  echo 'The repair is complete according to these receipts. They show the disks as they were then; this step has read no disk.'
  echo 'If Kafka has run on a node since, the plan no longer applies: repeat the audit. Otherwise continue with the remaining steps, in order.'
}

# id_ranges 1 2 3 7 prints "1 to 3, 7".
id_ranges() {
  while [ $# -gt 0 ]; do
    first=$1
    while [ "${2:-}" = $(($1 + 1)) ]; do shift; done
    if [ "$1" = "$first" ]; then printf %s "$1"; else printf '%s to %s' "$first" "$1"; fi
    shift
    [ $# -eq 0 ] || printf ', '
  done
}

# The path of one of Kafka's scripts. Confluent's have no ending.
kafka_script() {
  script=${KAFKA:?set it to where Kafka is installed}/bin/kafka-$1
  if [ -e "$script.sh" ]; then echo "$script.sh"; else echo "$script"; fi
}

# kafka TOOL OPTION_FOR_CLIENT_SETTINGS ARGUMENT... runs one of Kafka's tools.
kafka() {
  tool=$(kafka_script "$1")
  option=$2
  shift 2
  [ -z "${CLIENT:-}" ] || set -- "$@" "$option" "$CLIENT"
  # In a running container, the broker has the port for JMX.
  JMX_PORT= "$tool" "$@" --bootstrap-server "${BROKER:?set it to host:port of a running broker}"
}

# describe TOPIC TOPIC_ID sets $now. The tool takes the name for a regular expression.
describe() {
  now=$(kafka topics --command-config --describe --topic="$(printf %s "$1" | sed 's/[.]/[.]/g')")
  case $now in *"TopicId: $2"*) ;; *) no "$1 belongs to a different topic here" ;; esac
}

# change_when_in_sync TOPIC TOPIC_ID OPTION SETTING changes a setting of a topic whose replicas are all in sync.
change_when_in_sync() {
  describe "$1" "$2"
  # Up to Kafka 4.2, deleting a setting that the topic does not have is an error. The synonyms also list the defaults.
  if [ "$3" = --delete-config ]; then
    own=$(kafka configs --command-config --describe --entity-type topics --entity-name="$1")
    case $own in *"DYNAMIC_TOPIC_CONFIG:$4="*) ;; *) echo "$1: done before"; return ;; esac
  fi
  echo "$now" | tr '\t' ' ' | awk '$3 == "Partition:" && split($8, all, ",") != split($10, isr, ",") { exit 1 }' ||
    no "not all replicas of $1 are in sync yet: try again later"
  run kafka configs --command-config --alter --entity-type topics --entity-name="$1" "$3" "$4"
}

# assign TOPIC TOPIC_ID PARTITION REPLICAS
assign() {
  describe "$1" "$2"
  file=$(mktemp)
  printf '{"version":1,"partitions":[{"topic":"%s","partition":%s,"replicas":[%s]}]}' "$1" "$3" "$4" >>"$file"
  run kafka reassign-partitions --command-config --execute --additional --reassignment-json-file "$file"
}

# elect TOPIC TOPIC_ID PARTITION REPLICAS makes the first of these replicas the leader of an offline partition.
# A running broker that is taken off the replicas deletes its folder; one that is down keeps it.
elect() {
  describe "$1" "$2"
  row=$(echo "$now" | tr '\t' ' ' | grep -F " $1 Partition: $3 Leader: none") || { echo "$1-$3 has a leader"; return; }
  up=$(kafka broker-api-versions --command-config)
  case $up in *"(id: ${4%%,*} "*) ;; *) no "broker ${4%%,*} is not running" ;; esac
  for broker in $(echo "${row#*Replicas: }" | sed 's/ .*//; s/,/ /g'); do
    case ,$4, in *,"$broker",*) continue ;; esac
    case $up in *"(id: $broker "*) no "broker $broker is running, and would delete its $1-$3" ;; esac
  done
  assign "$@"
  run kafka leader-election --admin.config --election-type unclean --topic="$1" --partition "$3"
}

# unregister_broker CLUSTER_ID BROKER
unregister_broker() {
  kafka cluster --config cluster-id | grep -qF -e "$1" || no 'another cluster'
  topics=$(kafka topics --command-config --describe)
  if echo "$topics" | grep -Eq "Replicas: ([0-9]+,)*$2[^0-9]"; then no 'it has replicas'; fi
  run kafka cluster --config unregister --id "$2"
}
