#!/bin/sh
# Takes a Kafka cluster on Kubernetes through a repair. Run it where you run kubectl, and always in the same folder:
#
#     sh pods.sh [-n NAMESPACE] stop POD...              stops these pods and keeps them stopped; their volumes stay
#     sh pods.sh [-n NAMESPACE] collect POD...           writes copies/POD.tar for each
#     sh pods.sh [-n NAMESPACE] run [--dry-run] STEP POD...   runs a step of fix/fix.sh on the volumes of each
#     sh pods.sh [-n NAMESPACE] start                    gives the volumes back, and starts what it stopped
#     sh pods.sh [-n NAMESPACE] resume                   lets Strimzi's Topic Operator change the topics again
#
# kafka-0..59 stands for sixty pods. The work is done in a repair pod with the image, the user and the volumes of the Kafka pod.
# Its manifest is pods/POD.json, which you can edit, for example if the image has no Java 17. The script reads these variables:
#
#     DATA       the log directories, with commas between them, if Kafka's container does not run
#     OPERATOR   NAMESPACE/NAME of the deployment of an operator that is busy or down; it is scaled to 0 until the start
#     FIX        the folder of the plan, if it is not called fix
#     LIB        the folder with kraft-audit's jars, if it is not beside the kraft-audit on the PATH
#     OLD        where the repair puts what it sets aside; by default in kraft-audit-old on the first volume with a log directory
set -eu
umask 077

no() {
  echo "STOPPED: $*" >&2
  exit 1
}

k() {
  if [ -n "$namespace" ]; then kubectl --namespace "$namespace" "$@"; else kubectl "$@"; fi
}

# field OBJECT TEMPLATE
field() {
  k get "$1" -o go-template="$2"
}

expand() {
  for word in "$@"; do
    case $word in
      *-[0-9]*..[0-9]*)
        range=${word##*-}
        number=${range%..*}
        while [ "$number" -le "${range#*..}" ]; do echo "${word%-*}-$number"; number=$((number + 1)); done ;;
      *) echo "$word" ;;
    esac
  done
}

OWNER='{{range .metadata.ownerReferences}}{{.kind}}/{{.name}}{{end}}'

# The mounts of the container that is called kafka, or else of the first: VOLUME, CLAIM, PATH and SUBPATH, with tabs between them.
CONTAINER='{{$c := index .spec.containers 0}}{{range .spec.containers}}{{if eq .name "kafka"}}{{$c = .}}{{end}}{{end}}'
MOUNTS=$CONTAINER'{{$all := .spec.volumes}}{{range $m := $c.volumeMounts}}{{range $all}}{{if eq .name $m.name}}
{{- .name}}{{"\t"}}{{with .persistentVolumeClaim}}{{.claimName}}{{end}}{{"\t"}}{{$m.mountPath}}{{"\t"}}{{or $m.subPath ""}}
{{end}}{{end}}{{end}}'

# Runs in Kafka's container, whose image may have no find. It gets the paths of all mounts.
LOG_DIRECTORIES='while IFS= read -r top; do
  for file in "$top"/meta.properties "$top"/*/meta.properties "$top"/*/*/meta.properties "$top"/*/*/*/meta.properties; do
    [ ! -f "$file" ] || echo "${file%/*}"
  done
done'

# data_claims POD CONTAINER MOUNTS prints the paths of the claims that hold log directories. Any other volume goes with the pod.
data_claims() {
  directories=$(echo "$3" | cut -f 3 | k exec -i "$1" -c "$2" -- sh -c "$LOG_DIRECTORIES" 2>/dev/null) || directories=
  directories=$(printf '%s\n' "$directories" "${DATA:-}" | tr , '\n' | grep .) ||
    no "no log directory was seen in $1, perhaps because its container does not run. Set DATA to log.dirs and metadata.log.dir"
  echo "$directories" | while IFS= read -r directory; do
    claim=$(echo "$3" | DIRECTORY=${directory%/}/ awk -F '\t' '{ path = $3; sub("/*$", "/", path) }
      index(ENVIRON["DIRECTORY"], path) == 1 && length(path) > longest { longest = length(path); found = $2 == "" ? "" : $3 }
      END { print found }')
    [ -n "$claim" ] || no "$1 keeps $directory in no volume claim, so stopping the pod would destroy it. Copy it out first"
    echo "$claim"
  done
}

json() {
  value=$(k get "pod/$1" -o jsonpath="{$2}")
  echo "${value:-$3}"
}

# Writes the manifest of the repair pod while the Kafka pod is still there to show what it needs.
note() {
  mounts=$(field "pod/$1" "$MOUNTS")
  container=$(field "pod/$1" "$CONTAINER"'{{$c.name}}')
  claims=$(data_claims "$1" "$container" "$mounts")
  echo "$claims" | awk '!seen[$0]++' >"pods/$1.paths"
  mounts=$(echo "$mounts" | awk -F '\t' '$2 != ""')
  cat >"pods/$1.unfinished" <<MANIFEST
{"apiVersion": "v1", "kind": "Pod",
 "metadata": {"name": "$1-repair", "labels": {"app.kubernetes.io/name": "kraft-audit-repair"}},
 "spec": {"restartPolicy": "Never", "automountServiceAccountToken": false, "terminationGracePeriodSeconds": 1,
  "serviceAccountName": "$(json "$1" .spec.serviceAccountName default)",
  "securityContext": $(json "$1" .spec.securityContext '{}'),
  "imagePullSecrets": $(json "$1" .spec.imagePullSecrets '[]'),
  "tolerations": $(json "$1" .spec.tolerations '[]'),
  "nodeSelector": $(json "$1" .spec.nodeSelector '{}'),
  "containers": [{"name": "repair", "image": "$(field "pod/$1" "$CONTAINER"'{{$c.image}}')",
   "command": ["sh", "-c", "while :; do sleep 3600; done"],
   "securityContext": $(json "$1" ".spec.containers[?(@.name==\"$container\")].securityContext" '{}'),
   "resources": $(json "$1" ".spec.containers[?(@.name==\"$container\")].resources" '{}'),
   "volumeMounts": [$(echo "$mounts" | awk -F '\t' '{ printf "{\"name\": \"%s\", \"mountPath\": \"%s\", \"subPath\": \"%s\"}, ", $1, $3, $4 }')
    {"name": "kraft-audit", "mountPath": "/tmp"}]}],
  "volumes": [$(echo "$mounts" | awk -F '\t' '!seen[$1]++ { printf "{\"name\": \"%s\", \"persistentVolumeClaim\": {\"claimName\": \"%s\"}}, ", $1, $2 }')
   {"name": "kraft-audit", "emptyDir": {}}]}}
MANIFEST
  # The repair pod asks for what the Kafka pod has, so a quota has room for it once that pod is gone.
  answer=$(k create --dry-run=server -f "pods/$1.unfinished" 2>&1) ||
    case $answer in *'exceeded quota'*) ;; *) no "Kubernetes would refuse the repair pod of $1: $answer" ;; esac
  mv "pods/$1.unfinished" "pods/$1.json"
}

# Kubernetes cannot stop one pod of a set, so every pod of it has to be named.
must_be_whole() {
  others=$(k get pods -o go-template="{{range .items}}{{.metadata.name}} $OWNER{{\"\\n\"}}{{end}}" |
    awk -v set="$1" '$2 == set { print $1 }' | grep -vxF "$pods" | tr '\n' ' ')
  [ -z "$others" ] || no "$1 can only be stopped as a whole. Name these pods too, and collect all of them afterwards: $others"
}

must_keep_volumes() {
  case $1 in
    StatefulSet/*)
      [ "$(k get "$1" -o jsonpath='{.spec.persistentVolumeClaimRetentionPolicy.whenScaled}')" != Delete ] ||
        no "$1 deletes its volumes when it is scaled down: set persistentVolumeClaimRetentionPolicy.whenScaled to Retain" ;;
    StrimziPodSet/*) ;;
    *) no "only the pods of a StatefulSet or a StrimziPodSet can be kept stopped" ;;
  esac
}

# What undoes a change is written down before the change is made.
undo() {
  grep -qsxF "$*" pods/undo || echo "$*" >>pods/undo
}

# A Confluent for Kubernetes resource owns its StatefulSet, and would scale it up again.
stop_statefulset() {
  resource=$(field "$1" '{{range .metadata.ownerReferences}}{{if eq .apiVersion "platform.confluent.io/v1beta1"}}
{{- .kind}}.platform.confluent.io/{{.name}}{{end}}{{end}}')
  replicas=$(field "$1" '{{.spec.replicas}}')
  [ "$replicas" -eq 0 ] || undo scale "$1" "--replicas=$replicas"
  if [ -n "$resource" ]; then
    undo annotate "$resource" platform.confluent.io/block-reconcile-
    k annotate --overwrite "$resource" platform.confluent.io/block-reconcile=true
  fi
  k scale "$1" --replicas=0
}

# Only the Kafka resource can be paused. When it goes on, the operator creates the pod set again.
stop_podset() {
  cluster=$(field "$1" '{{index .metadata.labels "strimzi.io/cluster"}}')
  resource=kafka.kafka.strimzi.io/$cluster
  undo annotate "$resource" strimzi.io/pause-reconciliation-
  k annotate --overwrite "$resource" strimzi.io/pause-reconciliation=true
  [ -n "${OPERATOR:-}" ] || k wait --for=condition=ReconciliationPaused --timeout=1m "$resource" ||
    no "the operator has not noticed the pause, so it is busy or down. Set OPERATOR to NAMESPACE/NAME of its deployment, and run \
this again. No pod was stopped yet"
  pause_topics "$cluster"
  k delete "$1"
}

# The Topic Operator runs on during a pause, and would take the repair's setting off the topics before their replicas are in sync.
pause_topics() {
  topics=$(k get kafkatopics.kafka.strimzi.io -l "strimzi.io/cluster=$1" -o go-template='{{range .items}}{{$paused := ""}}
{{- with .metadata.annotations}}{{$paused = index . "strimzi.io/pause-reconciliation"}}{{end}}
{{- if ne (print $paused) "true"}}{{.metadata.name}}{{"\n"}}{{end}}{{end}}')
  [ -n "$topics" ] || return 0
  echo "$topics" >>paused-topics
  k annotate --overwrite kafkatopics.kafka.strimzi.io $topics strimzi.io/pause-reconciliation=true >/dev/null
}

# A reconciliation that has begun does not notice a pause, and waits five minutes for each pod that is not ready.
stop_operator() {
  deployment="--namespace ${OPERATOR%/*} deployment/${OPERATOR#*/}"
  replicas=$(kubectl get $deployment -o jsonpath='{.spec.replicas}')
  [ "$replicas" -eq 0 ] || undo scale $deployment "--replicas=$replicas"
  kubectl scale $deployment --replicas=0
  selector=$(kubectl get $deployment -o go-template='{{range $key, $value := .spec.selector.matchLabels}}{{$key}}={{$value}},{{end}}')
  for running in $(kubectl get --namespace "${OPERATOR%/*}" pods -l "${selector%,}" -o name); do
    kubectl delete --ignore-not-found --namespace "${OPERATOR%/*}" "$running"
  done
}

exists() {
  found=$(k get --ignore-not-found -o name "$1") || no 'kubectl failed'
  [ -n "$found" ]
}

stop() {
  mkdir -p pods
  sets=
  for pod in $pods; do
    if exists "pod/$pod"; then
      [ -e "pods/$pod.json" ] || note "$pod"
      sets="$sets $(field "pod/$pod" "$OWNER" | grep . || echo "Pod/$pod")"
    fi
    [ -e "pods/$pod.json" ] || no "there is no pod $pod. Its manifest is needed, so it has to exist when you first run this"
  done
  sets=$(echo "$sets" | tr ' ' '\n' | sort -u)
  for set in $sets; do must_keep_volumes "$set"; must_be_whole "$set"; done
  [ -z "${OPERATOR:-}" ] || stop_operator
  for set in $sets; do
    case $set in StatefulSet/*) stop_statefulset "$set" ;; *) ! exists "$set" || stop_podset "$set" ;; esac
  done
  # With OrderedReady, a StatefulSet deletes no pod while several are not ready.
  k delete --ignore-not-found --timeout=10m pod $pods
  for pod in $pods; do ! exists "pod/$pod" || no "$pod is there again, so something still manages it. Suspend that, or set OPERATOR"; done
  echo 'The pods are stopped, and stay so until "sh pods.sh start".'
}

# A combined node takes Kafka's lock only once it has a quorum, so the lock alone would not show that it runs.
open() {
  [ -e "pods/$1.json" ] || no "first run: sh pods.sh stop $1"
  ! exists "pod/$1" || no "$1 is there again: run sh pods.sh stop, and collect the nodes again"
  exists "pod/$1-repair" || k create -f "pods/$1.json" >&2
  k wait --for=condition=Ready --timeout=10m "pod/$1-repair" >&2
}

# send POD FOLDER FILE... needs no tar, which many images lack.
send() {
  to=$1 folder=$2
  shift 2
  for file in "$@"; do
    k exec -i "$to-repair" -- sh -c 'mkdir -p "$1" && cat >"$1/$2"' sh "$folder" "${file##*/}" <"$file"
  done
}

collect() {
  LIB=${LIB:-$(dirname "$(readlink -f "$(command -v kraft-audit || echo .)")")/../lib}
  ls "$LIB"/audit-*.jar >/dev/null 2>&1 || no "set LIB to the folder lib of kraft-audit's archive"
  mkdir -p copies
  for pod in $pods; do
    [ ! -e "copies/$pod.tar" ] || no "copies/$pod.tar exists: move the earlier copies away"
  done
  for pod in $pods; do
    open "$pod"
    send "$pod" /tmp/lib "$LIB"/*.jar
    set --
    while IFS= read -r path; do set -- "$@" "$path"; done <"pods/$pod.paths"
    k exec "$pod-repair" -- java -XX:MaxRAMPercentage=60 -cp '/tmp/lib/*' kraftaudit.audit.cli.Main collect "$@" \
      >"pods/$pod.tar" || no "$pod could not be collected completely; the rest is in pods/$pod.tar. If its volume is new, put \
its server.properties and an empty folder with the name of its log directory into copies/$pod, and collect the other pods"
    mv "pods/$pod.tar" copies/
    echo "copies/$pod.tar"
  done
}

# The argument of fix.sh is a step, with --dry-run before it or not. The step that releases the controllers reads the receipts.
run() {
  plan=${FIX:-fix}
  [ -r "$plan/fix.sh" ] || no "first write the plan: kraft-audit plan copies --output $plan"
  receipts=$(cat verified.txt 2>/dev/null) || receipts=
  for pod in $pods; do
    open "$pod"
    send "$pod" /tmp/fix "$plan"/fix.* $(ls "$plan"/*.records 2>/dev/null)
    echo "$receipts" | k exec -i "$pod-repair" -- env "OLD=${OLD:-$(head -n 1 "pods/$pod.paths")/kraft-audit-old}" sh /tmp/fix/fix.sh $1 ||
      no "the step failed for $pod"
  done
}

start() {
  [ -s pods/undo ] || no 'this script has stopped nothing from this folder'
  for manifest in pods/*.json; do k delete --ignore-not-found -f "$manifest"; done
  while read -r line; do k $line </dev/null; done <pods/undo
  mv pods "pods-$(date -u +%Y%m%dT%H%M%S)"
  [ ! -s paused-topics ] || echo 'The Topic Operator leaves the topics alone. Once all replicas are in sync, run: sh pods.sh resume'
}

resume() {
  [ -s paused-topics ] || no 'this script has paused no topic from this folder'
  k annotate kafkatopics.kafka.strimzi.io $(sort -u paused-topics) strimzi.io/pause-reconciliation-
  mv paused-topics "paused-topics-$(date -u +%Y%m%dT%H%M%S)"
}

namespace=
if [ "${1:-}" = -n ] && [ $# -gt 2 ]; then namespace=$2; shift 2; fi
command=${1:-}
[ $# -eq 0 ] || shift
step=
if [ "$command" = run ] && [ "${1:-}" = --dry-run ]; then step=$1; shift; fi
if [ "$command" = run ] && [ $# -gt 0 ]; then step="$step $1"; shift; fi
pods=$(expand "$@")
case " $*" in *' -'*) command= ;; esac
case $command:${pods:+pods} in
  stop:pods | collect:pods | start: | resume:) "$command" ;;
  run:pods) run "$step" ;;
  *) sed -n '2,17s/^# \{0,1\}//p' "$0" >&2; exit 2 ;;
esac
