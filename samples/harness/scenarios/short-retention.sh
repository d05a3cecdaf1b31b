# Three controllers and three brokers that run until retention has removed their first segment and their first checkpoints, as
# in production. An outage lies in the log that is left, before the oldest checkpoint that is left. It takes 14 minutes.
FETCH_TIMEOUT_MS=15000
live=$out/live
log=$work/tools.log
list=
for node in 1 2 3; do
    configure $node controller
    list=$list,$node@127.0.0.1:$(port $node):$(random_id)
done
for node in 11 12 13; do configure $node broker; done
for node in 1 2 3 11 12 13; do
    cat >>"$work/node$node.properties" <<END
metadata.max.idle.interval.ms=2000
metadata.log.segment.ms=480000
metadata.log.max.snapshot.interval.ms=30000
metadata.max.retention.bytes=1
broker.session.timeout.ms=18000
authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
super.users=User:ANONYMOUS
END
done

# moment NUMBER WORDS: what Kafka's tools say now
moment() {
    tools <<END
$live/$1/topics.txt kafka-topics BROKERS --describe
$live/$1/acls.txt kafka-acls BROKERS --list
$live/$1/status.txt kafka-metadata-quorum CONTROLLERS describe --status
END
    note "moment $1: $2"
}

for node in 1 2 3; do
    format $node --initial-controllers "${list#,}"
    start $node
done
for node in 11 12 13; do
    format $node --no-initial-controllers
    start $node
done
for node in 11 12 13; do
    until grep -q 'Kafka Server started' "$work/node$node.out"; do sleep 2; done
done
tools <<END
$log kafka-topics BROKERS --create --topic orders --partitions 6 --replication-factor 3 --config min.insync.replicas=2
$log kafka-topics BROKERS --create --topic payments --replica-assignment 12:13,13:12 --config retention.ms=604800000
$log kafka-topics BROKERS --create --topic drafts --replica-assignment 11
$log kafka-acls BROKERS --add --allow-principal User:alice --operation Read --topic orders
$log kafka-acls BROKERS --add --allow-principal User:mallory --operation Read --topic payments
END
note "topics and ACLs are set up"

until [ -n "$(find "$work/node1/__cluster_metadata-0" -name '*.log' ! -name '00000000000000000000.log')" ]; do sleep 2; done
moment 1 "the second segment has begun, and all is well"
tools <<END
$log kafka-configs BROKERS --alter --entity-type topics --entity-name payments --add-config retention.ms=3600000
$log kafka-acls BROKERS --remove --force --allow-principal User:mallory --operation Read --topic payments
$log kafka-topics BROKERS --delete --topic drafts
END
note "retention.ms of payments cut to an hour; the ACL of mallory removed; drafts deleted"
crash 12
crash 13
note "brokers 12 and 13 killed"
sleep 30
moment 2 "payments has no leader, and orders is below min.insync.replicas"
start 12
start 13
for node in 12 13; do
    until [ "$(grep -c 'Kafka Server started' "$work/node$node.out")" = 2 ]; do sleep 2; done
done
note "brokers 12 and 13 are back"
sleep 165
moment 3 "all is well again"
for node in 1 2 3 11 12 13; do pause $node; done
note "all nodes frozen and copied"
collect 1 2 3 11
