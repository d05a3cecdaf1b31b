#!/bin/sh
# daily.sh FOLDER NODE...    LOGS: the arguments of collect on a node. VIA: ssh or kubectl
# Save the output of `kraft-audit collect` as collect.sh beside this file. The captures go to FOLDER/captures.
# It exits with 1 if a node failed, and leaves what it got from that node in FOLDER/incoming. In a crontab:
#
#   0 2 * * * LOGS='/var/lib/kafka /etc/kafka/server.properties' sh /srv/kraft/daily.sh /srv/kraft controller1 controller2 controller3
#
# With Kafka's defaults, daily captures miss up to a day of every week: all nodes start a new segment after 7 days, and a large
# cluster deletes the old one within an hour. Set metadata.max.retention.bytes=-1 on the controllers to keep it for another week,
# which takes room for two segments and 168 checkpoints. Do not audit with --stopped if some captures are plain copies of running
# nodes.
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
