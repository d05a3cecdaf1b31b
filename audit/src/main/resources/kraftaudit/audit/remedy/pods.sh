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
# Its manifest is pods/POD.json, which you can edit. The script reads these variables:
#
#     IMAGE      another image for the repair pods, if Kafka's has no Java 25
#     RUN_AS     USER:GROUP of Kafka as numbers, for that image, if Kafka's container does not run
#     DATA       the log directories, with commas between them, if Kafka's container does not run
#     OPERATOR   NAMESPACE/NAME of the deployment of an operator that is busy or down; it is scaled to 0 until the start
#     FIX        the folder of the plan, if it is not called fix
#     LIB        the folder with kraft-audit's jars, if it is not beside the kraft-audit on the PATH
#     OLD        where the repair puts what it sets aside; by default in kraft-audit-old on the first volume with a log directory
#
# The repair pods cannot collect a new, unformatted volume. For such a pod, create copies/POD with its server.properties and an
# empty folder named like its log directory. If the log directory is the root of its volume, add another PersistentVolumeClaim to
# pods/POD.json, and set OLD to a folder on it. While OPERATOR is scaled to 0, its other clusters are unmanaged too.
set -eu
umask 077

no() {
  echo "STOPPED: $*" >&2
  exit 1
}

k() {
  if [ -n "$namespace" ]; then kubectl --namespace "$namespace" "$@"; else kubectl "$@"; fi
}

# Its answer always goes into a variable first. Within a pipe, a test or a longer text, a failure would pass for an empty answer.
get() {
  k get "$@" || no 'kubectl failed. Run this again'
}

# field OBJECT TEMPLATE
field() {
  get "$1" -o go-template="$2"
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

# The container that is called kafka, or else the first, of a pod or of the pods of a StatefulSet.
CONTAINER='{{$spec := .spec}}{{with .spec.template}}{{$spec = .spec}}{{end}}
{{- $c := index $spec.containers 0}}{{range $spec.containers}}{{if eq .name "kafka"}}{{$c = .}}{{end}}{{end}}'
# Its mounts: VOLUME, CLAIM, PATH, SUBPATH and SUBPATHEXPR, with tabs between them. $pod has to be set.
MOUNTS=$CONTAINER'{{range $m := $c.volumeMounts}}{{$claim := ""}}
{{- range $spec.volumes}}{{if eq .name $m.name}}{{with .persistentVolumeClaim}}{{$claim = .claimName}}{{end}}{{end}}{{end}}
{{- range $.spec.volumeClaimTemplates}}{{if eq .metadata.name $m.name}}{{$claim = print $m.name "-" $pod}}{{end}}{{end}}
{{- $m.name}}{{"\t"}}{{$claim}}{{"\t"}}{{$m.mountPath}}{{"\t"}}{{or $m.subPath ""}}{{"\t"}}{{or $m.subPathExpr ""}}
{{end}}'

# Its variables whose values are known without the container, as NAME=VALUE.
VARIABLES=$CONTAINER'{{range $e := $c.env}}{{with $e.value}}{{$e.name}}={{.}}{{end}}{{with $e.valueFrom}}{{with .fieldRef}}
{{- if eq .fieldPath "metadata.name"}}{{$e.name}}={{$pod}}{{end}}
{{- if eq .fieldPath "metadata.namespace"}}{{$e.name}}={{$.metadata.namespace}}{{end}}
{{- if eq .fieldPath "spec.nodeName"}}{{with $spec.nodeName}}{{$e.name}}={{.}}{{end}}{{end}}{{end}}{{end}}
{{end}}'

# Runs in Kafka's container, whose image may have no find. It gets the paths of all mounts. Only the settings of the running
# Kafka show a log directory that is in none of them.
LOG_DIRECTORIES='while IFS= read -r top; do
  for file in "$top"/meta.properties "$top"/*/meta.properties "$top"/*/*/meta.properties "$top"/*/*/*/meta.properties; do
    [ ! -f "$file" ] || echo "${file%/*}"
    [ ! -f "$file" ] || [ ! -d "${file%/*}/__cluster_metadata-0" ] || echo "${file%/*}/__cluster_metadata-0"
  done
done
for process in /proc/[0-9]*; do
  settings=$(tr "\\0" "\\n" 2>/dev/null <"$process/cmdline" | sed -n "/^kafka\\.Kafka\$/{n;p;}")
  case $settings in "") continue ;; /*) ;; *) settings=$process/cwd/$settings ;; esac
  named=$(sed -En "s/^ *(metadata\\.log\\.dir|log\\.dirs) *[=:]//p" "$settings")
  grep -Eq "^ *log\\.dirs *[=:]" "$settings" || named=$named,$(sed -En "s/^ *log\\.dir *[=:]//p" "$settings")
  echo "$named" | tr , "\\n" | sed -En "s|^ *(/.*[^[:space:]])[[:space:]]*\$|\\1|p"
done'

# data_claims POD MOUNTS DIRECTORIES prints the paths of the claims that hold log directories. Any other volume goes with the pod.
data_claims() {
  directories=$(printf '%s\n' "$3" "${DATA:-}" | tr , '\n' | grep .) ||
    no "no log directory was seen in $1, perhaps because its container is not running. Set DATA to log.dirs and metadata.log.dir"
  echo "$directories" | while IFS= read -r directory; do
    claim=$(echo "$2" | DIRECTORY=${directory%/}/ awk -F '\t' '{ path = $3; sub("/*$", "/", path) }
      index(ENVIRON["DIRECTORY"], path) == 1 && length(path) > longest { longest = length(path); found = $2 == "" ? "" : $3 }
      END { print found }')
    [ -n "$claim" ] || no "$1 does not keep $directory in a volume claim, so stopping the pod would destroy it. Copy it out first"
    echo "$claim"
  done
}

# note POD writes the manifest of the repair pod while the Kafka pod is still there to show what it needs.
note() {
  describe "$1" "pod/$1" .spec
  seen=$(echo "$mounts" | cut -f 3 | k exec -i "$1" -c "$container" -- sh -c "$LOG_DIRECTORIES" 2>/dev/null) || seen=
  claims=$(data_claims "$1" "$mounts" "$seen")
  [ -n "${DATA:-}" ] || echo "$seen" | grep -q '/__cluster_metadata-0$' ||
    no "no volume of $1 has a metadata log, so stopping the pod may destroy it. Set DATA to log.dirs and metadata.log.dir"
  [ -n "${IMAGE:-}" ] || must_have_java "$1"
  if [ -n "${IMAGE:-}" ] && [ -n "$seen" ]; then
    ids=$(k exec "$1" -c "$container" -- sh -c 'echo "$(id -u):$(id -g)"') || no 'kubectl failed. Run this again'
    echo "$ids" >"pods/$1.ids"
  fi
  write_manifest "$1"
}

# A container that does not run cannot be asked, but stopping it costs no service either.
must_have_java() {
  [ -n "$seen" ] || { echo "The Java of $1 was not checked, because its container does not answer." >&2; return; }
  has_java "$1" "$container" ||
    no "the image of $1 has no Java 25. Set IMAGE to one that has, such as eclipse-temurin:25-jre. No pod was stopped yet"
}

# has_java POD CONTAINER
has_java() {
  said=$(k exec "$1" -c "$2" -- sh -c 'java -version 2>&1 || :') || no 'kubectl failed. Run this again'
  release=$(echo "$said" | sed -n 's/.* version "\([0-9][0-9]*\).*/\1/p')
  [ "${release:-0}" -ge 25 ]
}

# With OrderedReady, a StatefulSet creates no pod after one that is not ready. Their volumes are there, and laid out like the others.
note_absent() {
  set=StatefulSet/${1%-*}
  exists "$set" || no "there is no pod $1, and no StatefulSet that would create it"
  describe "$1" "$set" .spec.template.spec
  for claim in $(echo "$mounts" | cut -f 2); do
    exists "persistentvolumeclaim/$claim" || no "there is no pod $1 and no volume claim $claim, so leave that pod out"
  done
  seen=$(for paths in pods/*.paths; do [ "${paths%-*}" != "pods/${1%-*}" ] || cat "$paths"; done)
  claims=$(data_claims "$1" "$mounts" "$seen")
  write_manifest "$1"
}

# describe POD OBJECT PATH_OF_THE_POD_SPEC
describe() {
  object=$2 spec=$3
  mounts=$(field "$object" "{{\$pod := \"$1\"}}$MOUNTS")
  container=$(field "$object" "$CONTAINER"'{{$c.name}}')
  [ -z "$(echo "$mounts" | cut -f 5)" ] || fill_in_sub_paths "$1"
}

# The repair pod has another name and none of the variables, so it gets each subPathExpr as a plain subPath.
fill_in_sub_paths() {
  variables=$(field "$object" "{{\$pod := \"$1\"}}$VARIABLES")
  mounts=$(echo "$mounts" | KNOWN=$variables awk -F '\t' -v OFS='\t' '
    BEGIN { count = split(ENVIRON["KNOWN"], lines, "\n") }
    $2 != "" && $5 != "" {
      for (i = count; i > 0; i--) {
        name = "$(" substr(lines[i], 1, index(lines[i], "=") - 1) ")"
        value = substr(lines[i], index(lines[i], "=") + 1)
        while (!index(value, name) && (at = index($5, name))) $5 = substr($5, 1, at - 1) value substr($5, at + length(name))
      }
      if (index($5, "$")) exit 1
      $4 = $5
    }
    { print }') || no "a subPathExpr of $1 has a variable whose value is not in its manifest, so its data cannot be mounted"
}

# json PATH DEFAULT
json() {
  value=$(get "$object" -o jsonpath="{$spec.$1}") || exit 1
  echo "${value:-$2}"
}

# Another image has another user, usually root. The kubelet would refuse that under runAsNonRoot, but only once Kafka is stopped.
run_as_kafka() {
  case $pod_security$security in *'"runAsUser"'*) return 0 ;; esac
  ids=${RUN_AS:-$(for file in "pods/$1.ids" "pods/${1%-*}"-[0-9]*.ids; do [ ! -e "$file" ] || cat "$file"; done | head -n 1)}
  if echo "$ids" | grep -qx '[0-9][0-9]*:[0-9][0-9]*'; then
    added="\"runAsUser\": ${ids%:*}"
    case $pod_security$security in *'"runAsGroup"'*) ;; *) added="$added, \"runAsGroup\": ${ids#*:}" ;; esac
    if [ "$security" = '{}' ]; then security="{$added}"; else security="{$added, ${security#?}"; fi
  elif [ -n "${RUN_AS:-}" ] || echo "$pod_security$security" | grep -q '"runAsNonRoot": *true'; then
    no "the repair pod of $1 needs Kafka's user. Set RUN_AS to its numbers, such as 1001:0. No pod was stopped yet"
  fi
}

# Only a pod shows whether the kubelet can pull and run another image. It has no volume, so it can run beside Kafka.
try_image() {
  cat >pods/trial <<MANIFEST
{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "kraft-audit-trial"},
 "spec": {"restartPolicy": "Never", "automountServiceAccountToken": false, "terminationGracePeriodSeconds": 1,
  "serviceAccountName": "$account", "securityContext": $pod_security, "imagePullSecrets": $secrets,
  "tolerations": $tolerations, "nodeSelector": $selector,
  "containers": [{"name": "repair", "image": "$IMAGE", "command": ["sh", "-c", "sleep 600"], "securityContext": $security}]}}
MANIFEST
  k delete --ignore-not-found -f pods/trial >/dev/null
  answer=$(k create -f pods/trial 2>&1) || case $answer in
    *quota*) echo "$IMAGE was not tried, because the quota has no room for another pod." >&2; return 0 ;;
    *) no "Kubernetes refuses a pod with $IMAGE: $answer" ;;
  esac
  k wait --for=condition=Ready --timeout=3m pod/kraft-audit-trial >/dev/null ||
    no "$IMAGE does not start, and kubectl describe pod kraft-audit-trial says why. No pod was stopped yet"
  has_java kraft-audit-trial repair || no "$IMAGE has no Java 25. No pod was stopped yet"
  k delete -f pods/trial >/dev/null
}

write_manifest() {
  account=$(json serviceAccountName default)
  pod_security=$(json securityContext '{}')
  secrets=$(json imagePullSecrets '[]')
  tolerations=$(json tolerations '[]')
  selector=$(json nodeSelector '{}')
  image=$(field "$object" "$CONTAINER"'{{$c.image}}')
  security=$(json "containers[?(@.name==\"$container\")].securityContext" '{}')
  [ -z "${IMAGE:-}" ] || run_as_kafka "$1"
  resources=$(json "containers[?(@.name==\"$container\")].resources" '{}')
  echo "$claims" | awk '!seen[$0]++' >"pods/$1.paths"
  mounts=$(echo "$mounts" | awk -F '\t' '$2 != ""')
  cat >"pods/$1.unfinished" <<MANIFEST
{"apiVersion": "v1", "kind": "Pod",
 "metadata": {"name": "$1-repair", "labels": {"app.kubernetes.io/name": "kraft-audit-repair"}},
 "spec": {"restartPolicy": "Never", "automountServiceAccountToken": false, "terminationGracePeriodSeconds": 1,
  "serviceAccountName": "$account",
  "securityContext": $pod_security,
  "imagePullSecrets": $secrets,
  "tolerations": $tolerations,
  "nodeSelector": $selector,
  "containers": [{"name": "repair", "image": "${IMAGE:-$image}",
   "command": ["sh", "-c", "while :; do sleep 3600; done"],
   "securityContext": $security,
   "resources": $resources,
   "volumeMounts": [$(echo "$mounts" | awk -F '\t' '{ printf "{\"name\": \"%s\", \"mountPath\": \"%s\", \"subPath\": \"%s\"}, ", $1, $3, $4 }')
    {"name": "kraft-audit", "mountPath": "/tmp"}]}],
  "volumes": [$(echo "$mounts" | awk -F '\t' '!seen[$1]++ { printf "{\"name\": \"%s\", \"persistentVolumeClaim\": {\"claimName\": \"%s\"}}, ", $1, $2 }')
   {"name": "kraft-audit", "emptyDir": {}}]}}
MANIFEST
  # The repair pod asks for what the Kafka pod has, so a quota has room for it once that pod is gone.
  answer=$(k create --dry-run=server -f "pods/$1.unfinished" 2>&1) ||
    case $answer in *'exceeded quota'*) ;; *) no "Kubernetes would refuse the repair pod of $1: $answer" ;; esac
  [ -z "${IMAGE:-}" ] || [ -n "${tried:-}" ] || try_image
  tried=yes
  mv "pods/$1.unfinished" "pods/$1.json"
}

# Kubernetes cannot stop one pod of a set, so every pod of it has to be named.
must_be_whole() {
  owners=$(get pods -o go-template="{{range .items}}{{.metadata.name}} $OWNER{{\"\\n\"}}{{end}}")
  others=$(echo "$owners" | awk -v set="$1" '$2 == set { print $1 }' | grep -vxF "$pods" | tr '\n' ' ')
  [ -z "$others" ] || no "$1 can only be stopped as a whole. Name these pods too, and collect all of them afterwards: $others"
}

must_keep_volumes() {
  case $1 in
    StatefulSet/*)
      policy=$(get "$1" -o jsonpath='{.spec.persistentVolumeClaimRetentionPolicy.whenScaled}')
      [ "$policy" != Delete ] ||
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
  watched=$(get "kafka.kafka.strimzi.io/$1" -o jsonpath='{.spec.entityOperator.topicOperator.watchedNamespace}')
  topics=$(get kafkatopics.kafka.strimzi.io ${watched:+--namespace "$watched"} -l "strimzi.io/cluster=$1" \
    -o go-template='{{range .items}}{{$paused := ""}}
{{- with .metadata.annotations}}{{$paused = index . "strimzi.io/pause-reconciliation"}}{{end}}
{{- if ne (print $paused) "true"}}{{.metadata.name}}{{"\n"}}{{end}}{{end}}')
  [ -n "$topics" ] || return 0
  echo "$watched" >topics-namespace
  echo "$topics" >>paused-topics
  k annotate --overwrite kafkatopics.kafka.strimzi.io $topics strimzi.io/pause-reconciliation=true ${watched:+--namespace "$watched"} >/dev/null
}

# A reconciliation that has begun does not notice a pause, and waits five minutes for each pod that is not ready.
stop_operator() {
  deployment="--namespace ${OPERATOR%/*} deployment/${OPERATOR#*/}"
  replicas=$(kubectl get $deployment -o jsonpath='{.spec.replicas}')
  [ "$replicas" -eq 0 ] || undo scale $deployment "--replicas=$replicas"
  kubectl scale $deployment --replicas=0
  selector=$(kubectl get $deployment -o go-template='{{range $key, $value := .spec.selector.matchLabels}}{{$key}}={{$value}},{{end}}')
  operators=$(kubectl get --namespace "${OPERATOR%/*}" pods -l "${selector%,}" -o name)
  for running in $operators; do
    kubectl delete --ignore-not-found --namespace "${OPERATOR%/*}" "$running"
  done
}

exists() {
  found=$(get --ignore-not-found -o name "$1") || exit 1
  [ -n "$found" ]
}

find_jars() {
  LIB=${LIB:-$(dirname "$(readlink -f "$(command -v kraft-audit || echo .)")")/../lib}
  ls "$LIB"/audit-*.jar >/dev/null 2>&1 || no "set LIB to the folder lib of kraft-audit's archive. A checkout has no such folder"
}

stop() {
  find_jars
  mkdir -p pods
  absent=
  for pod in $pods; do
    if exists "pod/$pod"; then
      [ -e "pods/$pod.json" ] || note "$pod"
      owner=$(field "pod/$pod" "$OWNER")
      echo "${owner:-Pod/$pod}" >"pods/$pod.set"
    elif [ ! -e "pods/$pod.json" ]; then
      absent="$absent $pod"
    fi
  done
  for pod in $absent; do
    echo "StatefulSet/${pod%-*}" >"pods/$pod.set"
    note_absent "$pod"
  done
  sets=$(for pod in $pods; do [ ! -e "pods/$pod.set" ] || cat "pods/$pod.set"; done | sort -u)
  for set in $sets; do must_keep_volumes "$set"; must_be_whole "$set"; done
  [ -z "${OPERATOR:-}" ] || stop_operator
  for set in $sets; do
    case $set in StatefulSet/*) stop_statefulset "$set" ;; *) ! exists "$set" || stop_podset "$set" ;; esac
  done
  # With OrderedReady, a StatefulSet deletes no pod while several are not ready.
  k delete --ignore-not-found --timeout=10m pod $pods
  for pod in $pods; do ! exists "pod/$pod" || no "$pod has been recreated, so something still manages it. Suspend that, or set OPERATOR"; done
  echo 'The pods are stopped, and stay so until "sh pods.sh start".'
}

# A combined node takes Kafka's lock only once it has a quorum, so the lock alone would not show that it runs.
open() {
  [ -e "pods/$1.json" ] || no "first run: sh pods.sh stop $1"
  ! exists "pod/$1" || no "$1 has been recreated: run sh pods.sh stop, and collect the nodes again"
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
  find_jars
  mkdir -p copies
  for pod in $pods; do
    [ ! -e "copies/$pod.tar" ] || no "copies/$pod.tar exists: move the earlier copies away"
  done
  for pod in $pods; do
    open "$pod"
    has_java "$pod-repair" repair || no "$pod-repair has no Java 25. Delete that pod, and name an image that has it, such as \
eclipse-temurin:25-jre, in pods/$pod.json. Then collect this pod and the remaining ones"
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
  watched=$(cat topics-namespace 2>/dev/null) || watched=
  k annotate kafkatopics.kafka.strimzi.io $(sort -u paused-topics) strimzi.io/pause-reconciliation- ${watched:+--namespace "$watched"}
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
  *) sed -n '2,19s/^# \{0,1\}//p' "$0" >&2; exit 2 ;;
esac
