package kraftaudit.audit.views.audit;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.rules.Strain;
import kraftaudit.audit.verdict.answers.StoppedAnswer;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.quorum.changes.Transition;
import kraftaudit.replay.quorum.changes.VoterDifference;

/** Changes of the voters and of kraft.version in JSON. */
public final class ChangeDocuments {
    private ChangeDocuments() {
    }

    /**
     * A change.
     *
     * @param subject      {@code VOTERS} or {@code KRAFT_VERSION}
     * @param source       {@code RECORD}, or {@code CHECKPOINT} if no copy holds the record, which is at or below {@code offset}
     * @param leader       leader of the epoch
     * @param status       PROVEN, UNPROVEN or LOST
     * @param pendingTo    offset of the first proof, where the transition ended; null if nothing proves the change
     * @param pendingMs    milliseconds from the record to that proof
     * @param firstProof   the first proof in the log
     * @param proofs       kinds of all proofs; for a lost record, those of the branch that excludes it
     * @param overlaps     offsets of earlier changes that may have been pending at the same time
     * @param heldBy       copies that hold the record
     * @param kraftVersion set if kraft.version changed
     * @param voters       set if the voters changed
     */
    public record ChangeDocument(String subject, String source, long offset, int epoch, OptionalInt leader,
        Optional<String> timestamp, Documents.PlaceDocument place, String status, OptionalLong pendingTo, OptionalLong pendingMs,
        Optional<Documents.ProofDocument> firstProof, List<String> proofs, List<Long> overlaps, List<String> heldBy,
        Optional<LevelDocument> kraftVersion, Optional<SetDocument> voters) {
    }

    /**
     * @param before    null if unknown
     * @param formatted whether {@code before} is what the first leader was formatted with
     */
    public record LevelDocument(OptionalInt before, boolean formatted, int after) {
    }

    /**
     * @param before     null if there is none, or it is unknown
     * @param first      whether this is known to be the first recorded set
     * @param formatted  whether {@code before} is what the first leader was formatted with
     * @param fixed      voters of the static quorum that this record made dynamic
     * @param difference null without {@code before}
     */
    public record SetDocument(Optional<List<Documents.VoterDocument>> before, boolean first, boolean formatted,
        List<Integer> fixed, List<Documents.VoterDocument> after, Optional<DifferenceDocument> difference) {
    }

    /** What a voters record changed. */
    public record DifferenceDocument(List<Integer> added, List<Integer> removed, List<ReplacedDocument> replacedDirectories,
                                     List<MovedDocument> movedEndpoints, List<RangeChangeDocument> changedRanges) {
    }

    /** A node that came back with another directory. */
    public record ReplacedDocument(int id, String before, String after) {
    }

    /** A voter whose endpoints changed. */
    public record MovedDocument(int id, List<String> before, List<String> after) {
    }

    /** A voter whose supported levels changed. */
    public record RangeChangeDocument(int id, Documents.RangeDocument before, Documents.RangeDocument after) {
    }

    /** An assumption that this capture weakens. @param copy null if the capture as a whole does */
    public record StrainDocument(String assumption, Optional<String> copy, String why) {
    }

    public static ChangeDocument change(Transition change) {
        Cause record = change.appended();
        String kind = switch (change.change()) {
            case Transition.Voters _ -> "VOTERS";
            case Transition.KRaftVersion _ -> "KRAFT_VERSION";
        };
        return new ChangeDocument(kind, record.kind().name(), record.offset(), record.epoch(),
            change.leader(), Times.iso(record.timestamp()), Documents.place(record.place()), change.status().name(),
            change.pendingTo(), change.pendingMs(), change.firstProof().map(Documents::proof),
            change.proofs().stream().map(p -> p.kind().name()).distinct().toList(), change.overlaps(), change.holders(),
            change.change() instanceof Transition.KRaftVersion level
                ? Optional.of(new LevelDocument(level.before(), level.formatted(), level.after())) : Optional.empty(),
            change.change() instanceof Transition.Voters set ? Optional.of(voters(set)) : Optional.empty());
    }

    private static SetDocument voters(Transition.Voters change) {
        return new SetDocument(change.before().map(Documents::voters), change.knownFirst()
            && (change.before().isEmpty() || change.formatted()),
            change.formatted(), change.fixed(),
            Documents.voters(change.after()), change.difference().map(ChangeDocuments::difference));
    }

    public static DifferenceDocument difference(VoterDifference difference) {
        return new DifferenceDocument(difference.added().stream().map(Voter::id).toList(),
            difference.removed().stream().map(Voter::id).toList(), difference.replaced().stream().map(
            c -> new ReplacedDocument(c.after().id(), c.before().directoryId().toString(), c.after().directoryId().toString()))
                .toList(),
            difference.endpoints().stream().map(
            c -> new MovedDocument(c.after().id(), endpoints(c.before()), endpoints(c.after()))).toList(),
            difference.ranges().stream().map(c -> new RangeChangeDocument(c.after().id(), range(c.before()), range(c.after())))
            .toList());
    }

    private static List<String> endpoints(Voter voter) {
        return voter.endpoints().stream().map(Endpoint::toString).toList();
    }

    private static Documents.RangeDocument range(Voter voter) {
        return new Documents.RangeDocument(voter.kraftVersion().min(), voter.kraftVersion().max());
    }

    public static StrainDocument strain(Strain strain) {
        return new StrainDocument(strain.assumption().text(), Optional.of(strain.copy()).filter(copy -> !copy.isEmpty()),
            strain.why());
    }

    /** What would be proven if every node was stopped when it was copied. */
    public record StoppedDocument(long provenEnd, long provenEndThen, List<ChangeDocument> decided) {
    }

    public static StoppedDocument stopped(StoppedAnswer answer) {
        return new StoppedDocument(answer.provenEnd(), answer.provenEndThen(),
            answer.decided().stream().map(ChangeDocuments::change).toList());
    }
}
