package kraftaudit.replay.quorum.evidence;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.record.Profile;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.lineage.Generation;
import kraftaudit.replay.lineage.Lineage;
import kraftaudit.replay.lineage.UnrelatedLogs;

/** What is known about one log of a cluster: its copies, its place among restores and splits, its text logs and its settings. */
public final class QuorumEvidence {
    private final CaptureHistory cluster;
    private final Lineage lineage;
    private final List<Lineage> neighbours;
    private final TextLogs textLogs;
    private final Map<Integer, ServerSettings> settings;
    private final Profile profile;
    private final Map<Class<?>, Object> conclusions = new ConcurrentHashMap<>();

    /**
     * @param cluster    one generation of the lineage
     * @param neighbours the other clusters of the capture
     * @param settings   the latest ones of each node, by its id
     */
    public QuorumEvidence(CaptureHistory cluster, Lineage lineage, List<Lineage> neighbours, TextLogs textLogs,
                          Map<Integer, ServerSettings> settings, Profile profile) {
        this.cluster = cluster;
        this.lineage = lineage;
        this.neighbours = List.copyOf(neighbours);
        this.textLogs = textLogs;
        this.settings = Map.copyOf(settings);
        this.profile = profile;
    }

    /** For a cluster that is alone in its capture, and has no settings files. */
    public static QuorumEvidence of(CaptureHistory cluster, TextLogs textLogs, Profile profile) {
        return new QuorumEvidence(cluster, Lineage.of(cluster, textLogs), List.of(), textLogs, Map.of(), profile);
    }

    public CaptureHistory cluster() {
        return cluster;
    }

    public Lineage lineage() {
        return lineage;
    }

    public List<Lineage> neighbours() {
        return neighbours;
    }

    public TextLogs textLogs() {
        return textLogs;
    }

    public Map<Integer, ServerSettings> settings() {
        return settings;
    }

    /** The record key and the level that KIP-1262 uses. */
    public Profile profile() {
        return profile;
    }

    public Generation generation() {
        return derived(Generation.class,
            _ -> lineage.generations().stream().filter(one -> one.history() == cluster).findFirst().orElseThrow());
    }

    /** A conclusion that is drawn once, and then kept. Any number of threads can ask. */
    public <T> T derived(Class<T> type, Function<QuorumEvidence, T> conclusion) {
        // Not computeIfAbsent: one conclusion can ask for another.
        if (!conclusions.containsKey(type)) {
            conclusions.putIfAbsent(type, conclusion.apply(this));
        }
        return type.cast(conclusions.get(type));
    }

    // ---- restores and wipes ----

    /** The restores and wipes that undid a part of some time, and whose lost records no copy has. */
    public List<Break> undoneWithoutCopy(Interval time) {
        return generation().breaks().stream()
            .filter(event -> event.basis() == Break.Basis.TEXT_LOG && event.kind().isSuccession())
            .filter(event -> time.overlaps(event.undoneTime())).toList();
    }

    /** Whether a restore took away the records of a time. What the log has in their place says nothing about that time. */
    public boolean isUndone(long time) {
        boolean isInterlude = generation().breaks().stream()
            .anyMatch(event -> event.kind() == Break.Kind.INTERLUDE && event.during().overlaps(Interval.at(time)));
        return isInterlude || undoneWithoutCopy(Interval.at(time)).stream().anyMatch(event -> event.kind() == Break.Kind.RESTORE);
    }

    /** Whether a time belongs to the log that this one replaced, and not to their common past. An earlier copy has that log. */
    public boolean isOfEarlierLog(long time) {
        return lineage().beginningOf(cluster()).map(Break::undoneTime)
            .filter(undone -> undone.first() < time && time < undone.last()).isPresent();
    }

    /** Whether this log has lost the records of a time, also if an earlier copy still has them. */
    public boolean lacksRecordsOf(long time) {
        return isUndone(time) || isOfEarlierLog(time);
    }

    /**
     * The restore or wipe after which only the nodes of this log have kept the earlier one. Such nodes are listed as a cluster of
     * their own, and the cluster that is in use lists all breaks of their cluster id.
     */
    public Optional<Break> replacedBy() {
        return breaksOfFamily().filter(Break::isUnfinished)
            .filter(event -> !lineage.breaks().contains(event) && event.basis() != Break.Basis.TEXT_LOG)
            .filter(event -> cluster.copy(event.sources().get(1)).isEmpty() && event.hasHolderIn(cluster))
            .reduce((earlier, later) -> later);
    }

    /** The breaks that can have undone what the text logs show. */
    public List<Break> breaksWithin() {
        return replacedBy().isEmpty() ? generation().breaks() : breaksOfFamily().toList();
    }

    private Stream<Break> breaksOfFamily() {
        return Stream.concat(Stream.of(lineage), neighbours.stream()
            .filter(other -> UnrelatedLogs.of(cluster, other.present().history()).isPresent()))
            .flatMap(one -> one.breaks().stream());
    }
}
