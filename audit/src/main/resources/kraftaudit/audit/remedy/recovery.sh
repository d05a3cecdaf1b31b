# recovery CLUSTER_ID EPOCH NODE... begins a part of a recovery, if this machine has one of these nodes.
# What the recovery replaces goes to $keep/before, and empty files in $keep record how far the node got.
recovery() {
  cluster=$1 new_epoch=$2 swap=log
  shift 2
  [ -r "${CONFIG:-}" ] || no 'set CONFIG to the server.properties of this node'
  [ -n "${DATA:-}" ] || data_from_config=yes
  DATA=${DATA:-$(configured_directories | grep . | head -n 1)}
  node=$(node_id "$CONFIG")
  # A config provider can supply the id, and then only the log directory has it.
  case $node in '' | *[!0-9]*) [ ! -r "$DATA/meta.properties" ] || node=$(node_id "$DATA/meta.properties") ;; esac
  case $node in '' | *[!0-9]*) no "node.id in $CONFIG is not a number" ;; esac
  case " $* " in *" $node "*) ;; *) exit 3 ;; esac
  case $DATA in /*) ;; *) no 'set DATA to the full path of the log directory that holds __cluster_metadata-0' ;; esac
  log=$DATA/__cluster_metadata-0
  old_must_be_outside "$DATA"
  keep=$OLD/node$node-$(printf %s "$cluster" | tr -c 'A-Za-z0-9_-' _ | cut -c 1-40)-$new_epoch
}

must_be_own_directory() {
  is_directory "$DATA" "$node" "$cluster" '' || no "$DATA is not a log directory of node $node of this cluster"
}

must_be_new_directory() {
  configured_directories | grep -qxF -e "${DATA%/}" -e "${DATA%/}/" || no "$CONFIG does not name $DATA"
  [ -e "$DATA" ] && ! is_begun || return 0
  [ -z "$(ls -A "$DATA/" 2>&1 | grep -vx -e lost+found -e .lock)" ] || no "$DATA is not empty"
}

# The processes that were started with $CONFIG.
kafka_processes() {
  ps axww -o pid= -o args= | WANTED=" kafka.Kafka $CONFIG_AS_GIVEN " awk 'index($0 " ", ENVIRON["WANTED"]) { print $1 }'
}

node_must_be_down() {
  [ -z "${would_stop:-}" ] || return 0
  [ -z "$(kafka_processes)" ] || no "node $node is running"
  [ ! -d "$DATA" ] || (cd "$DATA" && must_be_stopped)
}

# Kafka's own script stops every Kafka of the host; before 3.7 it does so even with --node-id.
stop_node() {
  [ ! -e "$DATA/meta.properties" ] || must_be_own_directory
  processes=$(kafka_processes)
  [ "$(echo "$processes" | wc -l)" -le 1 ] || no "several processes were started with $CONFIG"
  if [ -n "${STOP:-}" ]; then
    run sh -c "$STOP" || no "this failed: $STOP"
  elif [ -n "$processes" ]; then
    run kill "$processes"
  fi
  would_stop=$DRY_RUN
  waited=0
  while [ -z "$DRY_RUN" ] && [ -n "$(kafka_processes)" ]; do
    [ $((waited % 10)) != 0 ] || echo "waiting for process $processes to end ($waited s). Without a controller, a broker takes 300 s"
    sleep 1
    waited=$((waited + 1))
  done
  # A process that ends loses its command line first, and its lock only once its memory is freed.
  waited=0
  while [ -z "$DRY_RUN" ] && [ -n "$processes" ] && [ $waited -lt 30 ] && ! (node_must_be_down) 2>/dev/null; do
    sleep 1
    waited=$((waited + 1))
  done
  node_must_be_down
  [ -n "$DRY_RUN" ] || echo "node $node is stopped"
}

# What the later steps need on this node. It has to show before the node is stopped.
must_be_equipped() {
  [ -n "${START:-}" ] || [ -x "$(kafka_script server-start)" ] ||
    no 'set KAFKA to where Kafka is installed, or START to the command that starts it. This node was not stopped'
  major=$("${JAVA_HOME:+$JAVA_HOME/bin/}java" -version 2>&1 | sed -n 's/.* version "\([0-9][0-9]*\).*/\1/p')
  [ "${major:-0}" -ge 17 ] || no 'later steps need Java 17: put it on the PATH, or set JAVA_HOME. This node was not stopped'
  [ -r "$FIX/fix.jar" ] || no "$FIX/fix.jar is missing: copy the whole folder of the plan. This node was not stopped"
  above=$OLD
  until [ -e "${above:-/}" ]; do above=${above%/*}; done
  [ -d "${above:-/}" ] && [ -w "${above:-/}" ] || no "$OLD cannot be written: set OLD to another folder. This node was not stopped"
}

# The copy can hold passwords.
save_settings() (
  umask 077
  run mkdir -p "$OLD"
  [ -e "$keep.properties" ] || run cp "$CONFIG" "$keep.properties"
)

# The epoch of the quorum that this node knows.
known_epoch() {
  epoch=
  [ ! -e "$log/quorum-state" ] || epoch=$(sed -En 's/.*"leaderEpoch": *([0-9]+).*/\1/p' "$log/quorum-state")
  echo "${epoch:-0}"
}

# The length of every segment of every partition. Going back sees by it whether messages have arrived.
segment_lengths() {
  { echo "$DATA"; configured_directories; } | sort -u | while IFS= read -r dir; do
    [ ! -d "$dir" ] || find "${dir%/}/" -mindepth 2 -maxdepth 2 -name '*.log' -size +0 \
      ! -path '*/__cluster_metadata-0/*' -exec wc -c {} +
  done | sed -En 's|^ *([0-9]+) .*/([^/]*/[^/]*)$|\1 \2|p' | sed -E 's|\.[0-9a-f]{32}-[a-z]+/|/|' | sort -u
}

note_segments() {
  mkdir -p "$OLD"
  segment_lengths >"$keep.segments"
}

# change DIRECTORY FOLDER EDIT... has the repair program edit a log directory. What it replaces goes to FOLDER, which is in $OLD.
change() (
  cd "$1"
  into=${2#"$OLD"/}
  shift 2
  program "$into" "$node" '' '' change "$@"
)

# Whether the program has begun to replace the metadata log. The log then no longer looks as it did in the copy.
is_begun() {
  [ -e "$keep/before" ] || grep -qsF "$keep/before/" "$log/0-REPAIR-IN-PROGRESS.log" || [ -e "$keep/identity" ]
}

# replace_log NEW_LOG [EDIT...] moves the metadata log to $keep/before. An empty NEW_LOG leaves the node without one.
replace_log() {
  checked=$(DRY_RUN=yes; change "$DATA" "$keep/before" "$swap" "$@")
  if [ -n "$DRY_RUN" ]; then echo "$checked"; return; fi
  if [ ! -L "$keep/from" ]; then
    [ -d "$keep" ] || open_keep
    chown "$(ls -ndL "$DATA" | awk '{ print $3 }')" "$keep" 2>/dev/null || :
    ln -s "$DATA" "$keep/from"
  fi
  [ $# -eq 1 ] || touch "$keep/identity"
  change "$DATA" "$keep/before" "$swap" "$@" >/dev/null
}

# compare log|segments FOLDER COMPLAINT CONTENT... stops unless a metadata log has exactly these files, byte for byte.
compare() (
  cd "$FIX"
  DRY_RUN=yes VERIFY=
  program compare "$node" '' '' "$@" >/dev/null
)

# must_have_new_log CONTENT...
must_have_new_log() {
  new=$FIX/node$node
  is_directory "$new" "$node" "$cluster" '' && grep -qF "\"leaderEpoch\":$new_epoch," "$new/__cluster_metadata-0/quorum-state" ||
    no "$new is incomplete, or from another plan"
  compare log "$new/__cluster_metadata-0" "$new is incomplete, or from another plan" "$@"
}

must_be_disk() {
  is_directory "$DATA" "$node" "$cluster" "$1" || no 'this is not the disk that was copied'
}

# must_have_segments CONTENT...
must_have_segments() {
  is_begun || compare segments "$log" 'the metadata log has changed since it was copied: copy all nodes again, and run recover again' "$@"
}

must_not_have_run() {
  [ -n "$DRY_RUN" ] || [ "$(known_epoch)" -le "$new_epoch" ] ||
    no 'Kafka has run on this node since the recovery, so the plan no longer applies: copy the nodes again and repeat the audit'
}

# must_have_whole_log CONTENT... passes if the node has the new log, and has not started from it yet.
must_have_whole_log() {
  must_not_have_run
  [ -z "$DRY_RUN" ] || return 0
  changed='the new metadata log has changed since it was put in place: copy the nodes again, and get a new plan'
  compare log "$log" "$changed" "$@"
  # Kafka rewrites these files even in a start that fails, but not while it is blocked.
  awaits_release || return 0
  for file in quorum-state partition.metadata; do
    planned=$FIX/node$node/__cluster_metadata-0/$file
    [ ! -e "$planned" ] || [ "$(cat "$planned")" = "$(cat "$log/$file")" ] || no "$changed"
  done
}

# skip_if_placed CONTENT...
skip_if_placed() {
  [ -e "$keep/done" ] && [ "$(known_epoch)" -ge "$new_epoch" ] || return 0
  must_have_whole_log "$@"
  echo "node $node: done before"
  exit 0
}

# place_log [with-identity] gives a voter the new metadata log, and a new meta.properties if it needs one.
place_log() {
  if [ ! -d "$DATA" ] && [ -n "$DRY_RUN" ]; then echo "would create $DATA, with the new metadata log"; return; fi
  mkdir -p "$DATA"
  if [ $# -eq 0 ]; then
    replace_log "$new/__cluster_metadata-0"
  else
    replace_log "$new/__cluster_metadata-0" put meta.properties "$new/meta.properties"
  fi
}

# The new log then comes with a file that keeps Kafka from loading it.
stay_blocked() {
  swap=blocked-log
}

awaits_release() {
  grep -qs '^kraft-audit keeps this voter' "$log/0-REPAIR-IN-PROGRESS.log"
}

# release_voter CONTENT...
release_voter() {
  [ -n "$DRY_RUN" ] || awaits_release || { echo "node $node: done before"; return; }
  must_have_whole_log "$@"
  run rm "$log/0-REPAIR-IN-PROGRESS.log"
}

mark_done() {
  run touch "$keep/done"
  [ -n "$DRY_RUN" ] || echo "node $node: done. Any old metadata log is now in $keep/before"
}

# Without a log, $DATA may be the wrong one of several log directories. The settings say which one Kafka uses.
set_log_aside() {
  must_be_own_directory
  [ -d "$log" ] || is_begun || [ "$(configured_directories | grep . | head -n 1)" -ef "$DATA" ] || no "the metadata log is not in $DATA"
  replace_log ''
}

# format_if_empty [OPTION] prepares a node that has lost its disk.
format_if_empty() {
  [ ! -e "$DATA/meta.properties" ] || return 0
  must_be_new_directory
  run env JMX_PORT= "$(kafka_script storage)" format --cluster-id="$cluster" --ignore-formatted --config "$CONFIG" "$@"
  [ -z "$DRY_RUN" ] || { echo "would then start node $node"; exit 0; }
  replace_log ''
  touch "$keep/identity"
  mark_done
}

# Empties the log directories of a node that was formatted for a cluster which the recovery gives up.
set_all_aside() {
  configured_directories | grep . | while IFS= read -r dir; do
    [ -e "$dir/meta.properties" ] || continue
    is_directory "$dir" "$node" "$cluster" '' || no "$dir does not belong to node $node of cluster $cluster"
    aside=$keep/${dir#/}
    (umask 077; run mkdir -p "$aside")
    for file in "$dir"/* "$dir"/.[!.]*; do
      case ${file##*/} in meta.properties | lost+found) ;; *) [ ! -e "$file" ] || run mv "$file" "$aside" ;; esac
    done
    # It goes last, so that the step can be repeated after an interruption.
    run mv "$dir/meta.properties" "$aside"
  done
  [ -n "$DRY_RUN" ] || echo "node $node: done. The files are now in $keep"
}

# format_other_directories [OPTION] prepares the emptied log directories beside the one with the metadata log.
format_other_directories() {
  configured_directories | grep . | while IFS= read -r dir; do
    [ ! -d "$dir" ] || [ -n "$(ls -A "$dir/" | grep -vx lost+found)" ] ||
      run env JMX_PORT= "$(kafka_script storage)" format --cluster-id="$cluster" --ignore-formatted --config "$CONFIG" "$@"
  done
}

# Former voters with empty logs would elect each other.
must_not_name_voters() {
  [ -z "$(setting "$CONFIG" controller.quorum.voters)" ] || no 'controller.quorum.voters is still set'
}

# Kafka refuses to start a controller that a static quorum does not name.
must_be_only_a_broker() {
  case $(setting "$CONFIG" process.roles) in *controller*) no 'this node no longer votes: set process.roles=broker' ;; esac
}

must_go_on_migrating() {
  [ "$(setting "$CONFIG" process.roles)" = broker ] || [ "$(setting "$CONFIG" zookeeper.metadata.migration.enable)" = true ] ||
    no 'this would end the migration'
}

# must_have_done NODE NAME checks that an earlier step has saved or repaired the partition folders of that node.
must_have_done() {
  [ "$node" != "$1" ] || [ -n "$DRY_RUN" ] || [ -e "$OLD/$2.done" ] ||
    no 'an earlier step that saves or replaces partition folders has not been done on this node, and a start would lose messages'
}

must_know_new_quorum() {
  [ ! -e "$log/0-REPAIR-IN-PROGRESS.log" ] || [ -n "$DRY_RUN" ] || awaits_release ||
    no 'the step that replaces the metadata log did not finish'
  [ -n "$DRY_RUN" ] || [ "$(known_epoch)" -ge "$new_epoch" ] || no 'this is still the old metadata log'
}

skip_if_running() {
  if [ -z "${would_stop:-}" ] && [ -n "$(kafka_processes)" ]; then echo "node $node is running already"; exit 0; fi
  node_must_be_down
}

start_node() {
  [ -n "$DRY_RUN" ] || must_be_own_directory
  [ -n "$DRY_RUN" ] || ! awaits_release || no 'this voter is still blocked: verify the recovery, and unblock the controllers first'
  [ ! -d "$keep" ] || [ -e "$keep.segments" ] || run note_segments
  if [ -n "${START:-}" ]; then run sh -c "$START"; else run "$(kafka_script server-start)" -daemon "$CONFIG_AS_GIVEN"; fi
}

wait_for_quorum() {
  if [ -n "$DRY_RUN" ]; then echo 'would wait until the quorum has a leader'; return; fi
  waited=0
  until [ "$(known_epoch)" -gt "$new_epoch" ] && grep -Eq '"leaderId": *[0-9]' "$log/quorum-state"; do
    [ "$waited" -lt 120 ] || no 'there is no leader after 2 minutes: read server.log, and check the listeners'
    [ $((waited % 5)) != 0 ] || echo "waiting for a leader ($waited s)"
    sleep 1
    waited=$((waited + 1))
  done
  echo "the quorum has a leader in epoch $(known_epoch)"
}

# add_controller OPTION_FOR_THE_ADDRESS. The tool reads both the node's identity and its own client settings from one file.
add_controller() {
  must_be_own_directory
  if [ -e "$keep/voter" ]; then echo "node $node: done before"; return; fi
  if [ -n "$DRY_RUN" ]; then echo "would make node $node a voter"; return; fi
  both=$(mktemp "$keep/add-controller.XXXXXX")
  { cat "$CONFIG"; echo; cat "${CLIENT:-/dev/null}"; } >>"$both"
  tool=$(kafka_script metadata-quorum)
  tries=0
  until answer=$(JMX_PORT= "$tool" --command-config "$both" "$1" add-controller 2>&1); do
    case $answer in *DuplicateVoterException*) break ;; esac
    tries=$((tries + 1))
    [ "$tries" -lt 20 ] || no "$answer"
    echo "waiting for node $node to catch up (try $tries)"
    sleep 3
  done
  touch "$keep/voter"
  echo "node $node is a voter"
}

# Whether the new quorum knows the topic of a partition folder. After going back, every topic counts.
is_wanted() {
  [ -e "$1/partition.metadata" ] || return 1
  [ ! -e "$keep" ] || grep -qxF -e "$(setting "$1/partition.metadata" topic_id)" "$FIX/topic-ids"
}

# Lists the folders of all log directories that match a pattern.
folders_named() {
  configured_directories | sort -u | while IFS= read -r dir; do
    [ ! -d "$dir" ] || find "${dir%/}/" -mindepth 1 -maxdepth 1 -type d -name "$1"
  done | sort
}

# Gives stray folders their names back. Their indexes go first: a stray folder's time index ends in zeros, for which the first
# retention check would delete the segment. Kafka renames a folder that it does not want again.
rename_strays() {
  [ ! -e "$keep" ] || [ -r "$FIX/topic-ids" ] || no "$FIX/topic-ids is missing"
  configured_directories | grep -q . || no "$CONFIG has no log.dirs"
  configured_directories | grep . | while IFS= read -r dir; do
    [ ! -e "$dir/meta.properties" ] || is_directory "$dir" "$node" "$cluster" '' || no "$dir does not belong to this node and cluster"
  done
  folders_named '*-stray' | while IFS= read -r stray; do
    if is_wanted "$stray"; then rename_stray "$stray"; fi
  done
}

# Kafka shortens a long topic name in the name of a stray folder, so the new log's list of topics supplies it.
rename_stray() {
  short=${1##*/}
  short=${short%.*}
  rivals=$(folders_named "$short.*-stray" | while IFS= read -r dir; do if is_wanted "$dir"; then echo "$dir"; fi; done)
  topic=$(ID=$(setting "$1/partition.metadata" topic_id) awk '$1 == ENVIRON["ID"] { print $2 }' "$FIX/topic-names")
  name=${topic:-${short%-*}}-${short##*-}
  live=$(folders_named "$name")
  if [ -n "$live" ] && is_wanted "$live"; then echo "LEFT ASIDE: $1, because $live has its name"; return; fi
  [ "$rivals" = "$1" ] || no "move all but the right one of these out of the log directories: $rivals"
  if [ -n "$live" ]; then
    (cd "${1%/*}" && must_start_at "$name" 0)
    change "${live%/*}" "$keep.indexes" rename "$name" "$short.$(od -An -N16 -tx1 /dev/urandom | tr -d ' \n')-stray" ''
    if [ -n "$DRY_RUN" ]; then echo "would then rename $1 to $name"; return; fi
  fi
  change "${1%/*}" "$keep.indexes" indexes "${1##*/}" rename "${1##*/}" "$name" ''
}

# The old metadata knows neither the leader epochs nor the producer ids of newer messages. Replicas would discard those messages
# or never come back into sync, and brokers would acknowledge and drop those of new producers.
must_have_no_new_messages() {
  [ "${ACCEPT_LOSS:-}" != yes ] || return 0
  if [ ! -e "$keep.segments" ]; then
    [ -e "$keep" ] || [ "$(known_epoch)" -lt "$new_epoch" ] || [ -z "$(segment_lengths)" ] ||
      no 'going back is not safe any more: this broker has served clients under the new quorum'
    return 0
  fi
  grown=$(segment_lengths | awk 'FILENAME != "-" { if ($1 > was[$2]) was[$2] = $1; next } $1 > was[$2] + 0 { print $2; exit }' \
    "$keep.segments" -)
  [ -z "$grown" ] || no "going back is not safe any more: ${grown%/*} has accepted messages since the recovery"
  echo "node $node has accepted no messages since the recovery"
}

# Swaps the old metadata log back. $keep goes last, so that a node cannot be started halfway.
put_back() {
  [ -e "$keep" ] || [ "$(known_epoch)" -ge "$new_epoch" ] || grep -qsF "$keep-undone." "$log/0-REPAIR-IN-PROGRESS.log" ||
    { echo "node $node was not changed"; return; }
  [ ! -e "$keep" ] || [ "$keep/from" -ef "$DATA" ] || no "$keep did not come from $DATA"
  [ ! -e "$keep" ] || [ -e "$keep/done" ] || no 'the step that replaces the metadata log did not finish: run it again first'
  if [ -n "$DRY_RUN" ]; then echo "would put the old metadata log of node $node back"; return; fi
  round=1
  while [ -e "$keep-undone.$round/finished" ]; do round=$((round + 1)); done
  after=$keep-undone.$round
  former=$keep/before/__cluster_metadata-0
  # A broker that was still running when the new quorum began has its epoch in the old log too.
  [ -d "$former" ] && [ "$(log=$former; known_epoch)" -lt "$new_epoch" ] || former=
  if [ -e "$keep/before/meta.properties" ]; then
    set -- put meta.properties "$keep/before/meta.properties"
  elif [ -e "$keep/identity" ]; then
    set -- aside meta.properties ''
  else
    set --
  fi
  change "$DATA" "$after" log "$former" "$@" >/dev/null
  [ ! -e "$keep.segments" ] || mv "$keep.segments" "$after/segments"
  [ ! -e "$keep" ] || mv "$keep" "$after/kept"
  touch "$after/finished"
  echo "node $node: done. The recovered metadata log is in $after"
}

# A node that still knows the new quorum would win the next election.
must_have_old_log() {
  [ ! -e "$keep" ] && [ "$(known_epoch)" -lt "$new_epoch" ] || no 'the old metadata log is not back'
}
