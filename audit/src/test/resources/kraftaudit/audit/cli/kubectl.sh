#!/bin/bash
# A stand-in for kubectl that talks to nothing. PODS exist until they are deleted, and SET manages them. Call number FAIL fails.
# Commands in a pod run here, where the volumes are the folders claim and scratch, and /proc is the folder proc.
printf '%s\n' "${*//$'\n'/ }" >>calls
[ "$(wc -l <calls)" -ne "${FAIL:-0}" ] || { echo 'Error from server: request timed out' >&2; exit 1; }
case "$*" in
  'exec kraft-audit-trial'*) echo "openjdk version \"${IMAGE_JAVA:-25.0.3}\" 2026-04-21" ;;
  wait*kraft-audit-trial) [ "${IMAGE:-}" != missing ] || exit 1 ;;
  'create -f pods/trial') [ -z "${QUOTA:-}" ] || { echo 'Error from server (Forbidden): exceeded quota' >&2; exit 1; } ;;
  exec*'java -version'*) echo "openjdk version \"${JAVA:-25.0.3}\" 2026-04-21" ;;
  exec*'id -u'*) echo 1001:0 ;;
  exec*) [ -z "${CRASHED:-}" ] || exit 1; set -- "${@//\/proc\//$PWD/proc/}"; exec sh -c "${*: -1}" ;;
  *'-o name pod/'*) pod=${*: -1}; [ -e deleted ] || [[ " $PODS " != *" ${pod#pod/} "* ]] || echo "$pod" ;;
  *'-o name persistentvolumeclaim/'*) [[ ${*: -1} != *-k-[0-2] ]] || echo "${*: -1}" ;;
  *'-o name'*) echo "${*: -1}" ;;
  *volumeMounts*) [[ $* =~ pod\ :=\ \"([^\"]*) ]]
    printf 'data\tdata-%s\t%s/claim\t\t%s\nscratch\t\t%s/scratch\t\n' "${BASH_REMATCH[1]}" "$PWD" "${EXPRESSION:-}" "$PWD" ;;
  *'$c.env'*) printf '%s\n' POD=k-0 '' 'PLACE=kafka/$(POD)' ;;
  *watchedNamespace*) echo "${WATCHED:-}" ;;
  *'$c.name'* | *'$c.image'* | *'.metadata.labels'*) echo kafka ;;
  *'].securityContext}') echo "${SECURITY:-}" ;;
  *whenScaled*) echo "${WHEN_SCALED:-Retain}" ;;
  *spec.replicas*) echo 3 ;;
  'get kafkatopics'*) echo orders ;;
  'get pods -o'*) for pod in $PODS; do echo "$pod $SET"; done ;;
  'get pod/'*ownerReferences*) echo "$SET" ;;
  delete*' pod '*) : >deleted ;;
esac
exit 0
