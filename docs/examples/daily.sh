#!/bin/sh
# daily.sh FOLDER NODE...    LOGS: the arguments of collect on a node. VIA: ssh or kubectl
# Save the output of `kraft-audit collect` as collect.sh beside this file. The captures go to FOLDER/captures.
# It exits with 1 if a node failed, and leaves what it got from that node in FOLDER/incoming. In a crontab:
#
#   0 2 * * * LOGS='/var/lib/kafka /etc/kafka/server.properties' sh /srv/kraft/daily.sh /srv/kraft controller1 controller2 controller3
set -u; umask 077
folder=$1; shift
stamp=$(date -u +%Y-%m-%dT%H%M%S); result=0
mkdir -p "$folder/incoming" "$folder/captures" && mkdir "$folder/captures/$stamp" || exit 1
on() {
    if [ "${VIA:-ssh}" = kubectl ]; then kubectl exec -i "$1" -- sh -s -- $LOGS; else ssh -o BatchMode=yes "$1" sh -s -- $LOGS; fi
}
for node; do
    tar=$folder/incoming/$node-$stamp.tar
    on "$node" <"$(dirname "$0")/collect.sh" >"$tar" && gzip "$tar" && mv "$tar.gz" "$folder/captures/$stamp/" || result=1
done
exit $result
