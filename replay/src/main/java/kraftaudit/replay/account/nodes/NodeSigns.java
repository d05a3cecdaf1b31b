package kraftaudit.replay.account.nodes;

import java.util.Set;
import java.util.function.BooleanSupplier;
import kraftaudit.replay.cluster.Broker;

/**
 * What the files of one copied node show about its process. Times are in milliseconds since 1970, and negative if unknown.
 *
 * @param phase      that of its broker at the end of the metadata log
 * @param lastRecord the time at which its own metadata log ends
 * @param lastNote   when {@code collect} last ran on it
 * @param lastStart  the last start in its text logs
 * @param lostWrites whether its partitions lack what was written to them; asked only if it matters, since it is slow to find out
 */
public record NodeSigns(int id, Broker.Phase phase, Set<Sign> signs, long lastRecord, long lastNote, long lastStart,
                        BooleanSupplier lostWrites) {
    public NodeSigns {
        signs = Set.copyOf(signs);
    }

    /** Single observations. None of them is a conclusion. */
    public enum Sign {
        HAS_METADATA_LOG,
        HAS_PARTITIONS,
        /** {@code collect} saw the process. */
        SEEN_RUNNING,
        /** Its text log shows one process that served before its metadata log ends, and still logged when it was collected. */
        SAME_PROCESS,
        /** Its broker is fenced, and the process that served before repeats a complaint until the metadata log ends. */
        KEEPS_COMPLAINING,
        /** {@code collect} saw no process, or the user says that it was stopped. */
        SAID_STOPPED,
        /** {@code collect} saw that its machine has been up since before its last process registered. */
        MACHINE_STAYED_UP,
        /** A repair keeps it from starting, or it has one with which it would have won the last election. */
        BLOCKED,
        SOME_DISK_CLOSED,
        /** Kafka counts a shutdown as clean only if every log directory says so. */
        ALL_DISKS_CLOSED,
        /** At least one of its disks was replaced by a newly formatted one. */
        NEW_DISKS,
        UNFORMATTED,
        /** Its broker registered after the end of its own metadata log. */
        REGISTERED_LATER,
        /** Its broker shut down, or was fenced or unfenced, well after the end of its own metadata log. */
        ACTIVE_LATER,
        /** It has followed the metadata log since its broker ended, as a controller only or in a new process. */
        OUTLIVED_ITS_BROKER,
        /** Its metadata log ends in the last epoch. A new leader of the quorum gives every broker a new session. */
        IN_LAST_EPOCH
    }

    public boolean has(Sign sign) {
        return signs.contains(sign);
    }

    /** Whether its files may have changed while they were copied, or since. */
    public boolean mayHaveChanged() {
        boolean stopped = has(Sign.SAID_STOPPED) || has(Sign.NEW_DISKS) || has(Sign.SOME_DISK_CLOSED);
        return has(Sign.SEEN_RUNNING) || ranOn(stopped) || !stopped && !isFenced();
    }

    /** Whether its disks have all that its last process wrote, even if that was killed. */
    public boolean keptItsWrites() {
        return has(Sign.MACHINE_STAYED_UP) && !has(Sign.NEW_DISKS) && !lostWrites.getAsBoolean();
    }

    boolean isFenced() {
        return phase == Broker.Phase.FENCED || phase == Broker.Phase.SHUT_DOWN;
    }

    boolean isOnline() {
        return phase == Broker.Phase.ONLINE;
    }

    /** Whether the metadata shows the broker alive after the end of its copy. */
    boolean ranOn(boolean stopped) {
        return has(Sign.REGISTERED_LATER) || !stopped && has(Sign.ACTIVE_LATER);
    }
}
