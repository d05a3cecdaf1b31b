package kraftaudit.production;

import static kraftaudit.production.Agenda.HOUR;
import static kraftaudit.production.Agenda.MINUTE;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.image.TopicImage;

/**
 * Incidents to plant in a {@link Week}, worst first: a possible loss of data, then by partitions times minutes offline. Each
 * broker holds 3 partitions with one replica, and the two victims share 300 with two. Each is over within two hours, but for the
 * last two.
 */
public enum Mishap {
    /** The last replica in sync dies, and somebody elects the other. */
    UNCLEAN_ELECTION("UNCLEAN_ELECTION", week -> {
        crash(week, 0, 104, 2 * MINUTE);
        crash(week, MINUTE, 108, 3 * MINUTE);
        week.agenda.after(3 * MINUTE, () -> week.replication.electUncleanly(week.replication.hosted(104)));
    }),
    /** 300 partitions for 10 minutes. */
    TWO_BROKERS_DIE("PARTITIONS_OFFLINE", week -> Week.VICTIMS.forEach(id -> crash(week, id * 100, id, 10 * MINUTE))),
    /** 300 partitions for a minute. */
    HASTY_RESTART("PARTITIONS_OFFLINE", week -> Week.VICTIMS.forEach(id -> restart(week, id * 100, id))),
    /** 3 partitions for 20 minutes. */
    DISK_FAILS("LOG_DIRECTORY_FAILED", week -> {
        week.nodes.addDisk(102);
        restart(week, 0, 102);
        week.agenda.after(40 * MINUTE, () -> week.nodes.failDisk(102));
        restart(week, HOUR, 102);
    }),
    /** 3 partitions for 4 times 2 minutes. */
    BROKER_FLAPS("BROKER_FLAPPING", week -> IntStream.range(0, 4).forEach(i -> crash(week, i * 9 * MINUTE, 105, 2 * MINUTE))),
    /** 3 partitions for 3 minutes. */
    BROKER_DIES("PARTITIONS_OFFLINE", week -> crash(week, 0, 110, 3 * MINUTE)),
    FOLLOWERS_LAG("BELOW_MIN_ISR", week -> week.nodes.brokers.forEach(id -> {
        week.replication.fallBehind(id, partitions(week, "__consumer_offsets"));
        week.agenda.after(5 * MINUTE, () -> week.replication.joinIsr(id, partitions(week, "__consumer_offsets")));
    })),
    ELECTION_STORM("ELECTION_STORM", week -> IntStream.range(0, 8).forEach(i -> week.agenda.after(i * MINUTE, week.log::elect))),
    /** It lasts, so plant it after the last restart. */
    NEVER_IN_SYNC("REPLICAS_OUT_OF_SYNC", week -> week.replication.fallBehind(108, partitions(week, "clickstream-1"))),
    /** It lasts too. */
    MOVE_HANGS("STUCK_REASSIGNMENT", week -> week.replication.reassign(partitions(week, "clickstream-2").get(0), 108, 112));

    /** What the column {@code kind} of {@code incidents} has to say. */
    public final String kind;
    private final Consumer<Week> story;

    Mishap(String kind, Consumer<Week> story) {
        this.kind = kind;
        this.story = story;
    }

    public void plant(Week week, long time) {
        week.agenda.at(time, () -> story.accept(week));
    }

    private static void crash(Week week, long delay, int id, long away) {
        week.agenda.after(delay, () -> week.nodes.fence(id));
        week.agenda.after(delay + away, () -> week.nodes.start(id, false));
        week.agenda.after(delay + away + 5 * MINUTE, () -> week.replication.joinIsr(id, week.replication.hosted(id)));
    }

    private static void restart(Week week, long delay, int id) {
        week.agenda.after(delay, () -> week.nodes.shutDown(id));
        week.agenda.after(delay + MINUTE, () -> week.nodes.start(id, true));
    }

    /** The partitions of a topic. */
    public static List<Replication.Partition> partitions(Week week, String name) {
        TopicImage topic = week.log.image().topics().getTopic(name);
        return IntStream.range(0, topic.partitions().size()).mapToObj(index -> new Replication.Partition(topic.id(), index))
            .toList();
    }
}
