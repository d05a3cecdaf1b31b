package kraftaudit.audit.output.recover;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.cluster.TextLogs;

/**
 * What a recovered quorum will not have.
 *
 * @param none     whether it certainly has everything that was committed before the copies were taken
 * @param isWhole  whether that holds for the kept history, although another one may be given up
 * @param conflict whether two histories that exclude each other are both proven committed
 * @param proven   number of records that are proven committed and missing from the source
 * @param beyond   number of records between the longest copy and the high watermark that the user saw
 * @param unproven number of records of other copies that may have been committed and are missing from the source
 * @param unseen   voters without a sound copy, if the others are too few to be certain that they hold every committed record
 * @param changes  how the new state differs from the last one, in the order of the log; at most {@link #KEPT}
 * @param more     number of changes beyond these
 * @param replicas whether leaders or in-sync replicas of partitions go back to an older state
 * @param minority the last leader of the source, if only a minority elected it: the other voters can have committed other
 *                 records
 * @param topics   names of topics whose creation is lost, so that brokers set their data aside
 * @param leaders  number of partitions that go back to another leader
 * @param isrs     number of partitions that keep their leader, but go back to other in-sync replicas
 * @param stale    ids of the nodes that may still have committed records which a restore or a wipe undid
 * @param unread   the text logs that could not be read, and could show a restore or a wipe
 * @param waiting  the offset from which proven records wait behind a voter change, and so are not known to be committed
 * @param old      the voters whose copies were taken while the quorum went on, well before the newest one
 */
public record Loss(boolean none, boolean isWhole, boolean conflict, long proven, long beyond, long unproven, List<Voter> unseen,
    List<LostChange> changes, long more, boolean replicas, Optional<String> minority, List<String> topics, long leaders,
    long isrs, List<Integer> stale, List<TextLogs.FileRead> unread, OptionalLong waiting,
    List<Integer> old) {
    /** How many changes are listed. */
    public static final int KEPT = 1000;

    public Loss {
        unseen = List.copyOf(unseen);
        changes = List.copyOf(changes);
        topics = List.copyOf(topics);
        stale = List.copyOf(stale);
        unread = List.copyOf(unread);
        old = List.copyOf(old);
    }
}
