package kraftaudit.audit.output.recover;

import java.util.List;
import org.apache.kafka.common.Uuid;

/** What people and accidents do to a stopped broker that has the log directories {@code data} and {@code more}. */
final class Disturbances {
    /** Brokers 11, 12 and 13 stop in this order, with messages in between. Broker 10 keeps running. */
    static final List<Integer> LAST_LEADER = List.of(13, 11, 12);
    private static final List<Integer> ONLY = List.of(13);
    private static final List<Integer> FOLLOWER = List.of(10, 13);
    private static final String MARK = ".0123456789abcdef0123456789abcdef-";
    private static final String IMPATIENT = "echo initial.broker.registration.timeout.ms=3000 >>$CONFIG; ";
    private static final String GONE = "rm -r $F";
    private static final String ZEROS = "truncate -s 10485756 $F/*.timeindex";

    /**
     * @param commands run in the node's folder. {@code $F} is the partition's folder, {@code $O} the other log directory
     * @param fixable  whether the printed fix keeps every message readable
     */
    record Way(String name, List<Integer> replicas, boolean fixable, String commands) {
    }

    /** Broker 13 starts after these. */
    static final List<Way> OF_FOLDERS = List.of(
        new Way("untouched", LAST_LEADER, false, ":"),
        new Way("only-no-id", ONLY, true, "rm $F/partition.metadata"),
        new Way("leader-no-id", LAST_LEADER, true, "rm $F/partition.metadata"),
        new Way("follower-no-id", FOLLOWER, false, "rm $F/partition.metadata"),
        new Way("only-gone", ONLY, false, GONE),
        new Way("leader-gone", LAST_LEADER, false, GONE),
        new Way("follower-gone", FOLLOWER, false, GONE),
        new Way("only-stray", ONLY, true, ZEROS + "; mv $F $F" + MARK + "stray"),
        new Way("follower-stray", FOLLOWER, false, "mv $F $F" + MARK + "stray"),
        new Way("only-marked", ONLY, true, "mv $F $F" + MARK + "delete"),
        new Way("only-renamed", ONLY, true, "mv $F ${F%-0}-else-0"),
        new Way("renamed-back", ONLY, true, ZEROS),
        new Way("other-directory", ONLY, false, "mv $F $O/"),
        new Way("other-number", ONLY, false, "cp -r $F ${F%-0}-7"),
        new Way("other-id", FOLLOWER, false, "sed -i s/id:.*/'id: " + new Uuid(7, 7) + "'/ $F/partition.metadata"),
        new Way("no-epochs", ONLY, false, "rm $F/leader-epoch-checkpoint"),
        new Way("no-indexes", ONLY, false, "rm $F/*index"),
        new Way("no-segments", ONLY, false, "rm $F/0*"),
        new Way("leader-emptied", LAST_LEADER, false, "truncate -s 0 $F/*.log; rm $F/*index $F/*.snapshot"),
        new Way("abandoned-future", ONLY, false, "mv $F $F" + MARK + "future"),
        new Way("deleted", FOLLOWER, false, ":"),
        new Way("recreated", FOLLOWER, false, ":"),
        new Way("moved-away", FOLLOWER, false, ":"),
        new Way("unclean", LAST_LEADER, false, ":"),
        new Way("unclean-idle", LAST_LEADER, false, ":"),
        new Way("advised", LAST_LEADER, false, ":"));

    /** Kafka gives up while it loads its logs, so each has a broker of its own. */
    static final List<Way> FATAL = List.of(
        new Way("backup", List.of(14), true, "cp -r $F $F.bak"),
        new Way("twice", List.of(15), true, "cp -r $F $O/"),
        new Way("bad-epochs", List.of(16), true, "echo x >>$F/leader-epoch-checkpoint; [ $O = more ] || mv $F data/"),
        new Way("bad-id", List.of(17), true, ": >$F/partition.metadata; [ $O = more ] || mv $F data/"),
        new Way("bad-offsets", List.of(18), true, "head -c 9 /dev/zero >data/recovery-point-offset-checkpoint"),
        new Way("bad-quorum-state", List.of(19), true, ": >data/__cluster_metadata-0/quorum-state"),
        new Way("other-cluster", List.of(20), true, IMPATIENT + "sed -i s/cluster.id=.*/cluster.id=" + new Uuid(9, 9)
            + "/ */meta.properties"));

    /** Kafka refuses these before it opens anything, so one broker can have one after the other. */
    static final List<String> REFUSED = List.of(
        "rm data/meta.properties",
        "rm more/meta.properties",
        "echo version=x >data/meta.properties",
        "sed -i s/cluster.id=.*/cluster.id=" + new Uuid(8, 8) + "/ more/meta.properties",
        "sed -i s/node.id=.*/node.id=77/ more/meta.properties",
        "cp data/meta.properties more/",
        "echo node.id=78 >>$CONFIG",
        "echo log.dirs=$PWD/more,$PWD/data >>$CONFIG",
        "echo controller.quorum.voters=11@127.0.0.1:1 >>$CONFIG",
        "sed -i -E '/quorum.(voters|bootstrap)/d' $CONFIG",
        "echo advertised.listeners=PLAINTEXT://0.0.0.0:1 >>$CONFIG",
        "echo advertised.listeners=SSL://127.0.0.1:1 >>$CONFIG");

    private Disturbances() {
    }

    static void apply(RealCluster cluster, int node, String topic, String commands) throws Exception {
        cluster.run(node, "set -e; cd $DATA/..; F=$(echo */" + topic + "-0); O=more; [ ${F%/*} = data ] || O=data; " + commands);
    }
}
