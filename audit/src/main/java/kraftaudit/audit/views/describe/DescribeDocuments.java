package kraftaudit.audit.views.describe;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.audit.answers.QuorumAt;
import kraftaudit.audit.print.Product;
import kraftaudit.audit.verdict.table.QuorumAnswers;
import kraftaudit.audit.views.audit.ChangeDocuments;
import kraftaudit.audit.views.audit.Documents;
import kraftaudit.audit.views.audit.Words;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.replay.quorum.QuorumAnswer;
import kraftaudit.replay.quorum.describe.Description;
import kraftaudit.replay.quorum.describe.NodeState;
import kraftaudit.replay.quorum.watermark.Stall;

/** The shapes of {@code describe} in JSON. */
public final class DescribeDocuments {
    private DescribeDocuments() {
    }

    /** Output of {@code describe}. @param at null for the highest high watermark that a leader is proven to have exposed */
    public record DescribeDocument(int schemaVersion, Product tool, OptionalLong at, List<ClusterDescription> clusters) {
    }

    /**
     * @param answers       one for each branch described
     * @param strained      assumptions that this capture weakens
     * @param stoppedProves what {@code --stopped} would decide, null if nothing
     */
    public record ClusterDescription(String clusterId, List<AnswerDocument> answers,
        List<ChangeDocuments.StrainDocument> strained, Optional<ChangeDocuments.StoppedDocument> stoppedProves) {
    }

    /**
     * An answer.
     *
     * @param highWatermark       exclusive; null while the latest leader is not proven to have exposed one
     * @param highWatermarkStatus status of the record below it, or below {@code exposedEnd}
     * @param exposed             whether a leader is proven to have exposed this high watermark or a higher one
     * @param exposedEnd          the highest high watermark that a leader is proven to have exposed
     * @param durableEnd          exclusive end of everything that is proven
     * @param currentVoters       null if unknown
     * @param currentVotersSource where that is known from
     * @param pendingDifference   from the committed to the current voters; null if either is unknown or not recorded
     * @param committedVoters     as KIP-1204 defines them: empty while the high watermark is unknown
     * @param committedSource     {@code VOTERS_RECORD}, {@code CHECKPOINT}, {@code STATIC} or {@code NONE}
     * @param staticVoters        node ids of the voters of a static quorum, which no record names
     * @param whyEmpty            null if the set is not empty
     * @param exposedVoters       committed voters at {@code exposedEnd}, null at 0
     * @param durableVoters       committed voters at {@code durableEnd}, null at 0
     * @param pending             changes at or above the high watermark
     * @param stalledChange       null unless a voter change is known to have been stalled at that moment
     * @param quorum              the answer that every view gives for this moment. For a time, its bounds also use the text logs
     */
    public record AnswerDocument(boolean main, OptionalLong forkOffset, List<String> copies, OptionalInt leaderId,
        OptionalInt leaderEpoch, OptionalLong highWatermark, Optional<String> highWatermarkStatus, boolean exposed,
        long exposedEnd, long durableEnd, OptionalLong logEndOffset, OptionalLong maxFollowerLag,
        Optional<List<Documents.VoterDocument>> currentVoters, String currentVotersSource,
        Optional<ChangeDocuments.DifferenceDocument> pendingDifference, List<Documents.VoterDocument> committedVoters,
        String committedSource, List<Integer> staticVoters, Optional<String> whyEmpty,
        Optional<Documents.SpanDocument> exposedVoters, Optional<Documents.SpanDocument> durableVoters, List<NodeDocument> nodes,
        List<Documents.ProofDocument> proofs, List<ChangeDocuments.ChangeDocument> pending,
        Optional<StallDocument> stalledChange, Optional<QuorumAt> quorum) {
    }

    /**
     * A voter change that was written, but that a majority of the new voters did not have.
     *
     * @param highWatermarkAtMost the high watermark was not above this during the stall
     * @param waitsFor            ids of the new voters that lacked the record; empty if the evidence does not name them
     * @param durable             whether the record can no longer be lost
     * @param line                the line of the leader's text log that shows the stall; null if stopped copies show it
     */
    public record StallDocument(long offset, int epoch, long highWatermarkAtMost, List<Integer> waitsFor, boolean durable,
        Optional<String> line) {
    }

    /**
     * A node. Null means unknown; -1 and false are KIP-1204's sentinels for a committed voter that is neither a current voter nor
     * an observer.
     *
     * @param role {@code LEADER}, {@code FOLLOWER}, {@code OBSERVER} or {@code COMMITTED_ONLY}
     */
    public record NodeDocument(int id, Optional<String> directoryId, List<String> endpoints, String role, List<String> copies,
                                  Optional<Boolean> hasAcknowledgedLeader, OptionalLong logEndOffset, OptionalLong lag,
                                  OptionalLong lastFetchTimestamp, OptionalLong lastCaughtUpTimestamp, Optional<String> note) {
    }

    /** The document of {@code describe}. */
    public static DescribeDocument describe(List<Described> clusters, OptionalLong at) {
        return new DescribeDocument(Product.SCHEMA_VERSION, Product.THIS, at,
            clusters.stream().map(described -> new ClusterDescription(
            Words.clusterId(described.cluster()), described.answers().stream().map(one -> answer(described, one)).toList(),
            described.strains().stream().map(ChangeDocuments::strain).toList(),
            described.stopped().map(ChangeDocuments::stopped))).toList());
    }

    private static AnswerDocument answer(Described described, Description answer) {
        QuorumAnswer quorum = DescribedMoment.of(described, answer);
        return new AnswerDocument(answer.branch().isMain(), answer.branch().apart() ? OptionalLong.empty()
            : answer.branch().forkOffset(), answer.branch().holders(),
            answer.leader().map(l -> OptionalInt.of(l.id())).orElse(OptionalInt.empty()), answer.leaderEpoch(), answer.answered(),
            answer.status().map(Enum::name), answer.exposed(), answer.ends().exposedEnd(), answer.ends().durableEnd(),
            answer.logEndOffset(),
            answer.maxFollowerLag(), answer.current().voters().map(Documents::voters),
            DescribeWords.clause(answer.current().source()),
            answer.pendingDifference().map(ChangeDocuments::difference), committed(answer),
            source(answer), fixed(answer.committed()), whyEmpty(answer.committed()),
            answer.ends().exposedVoters().map(Documents::span),
            answer.ends().durableVoters().map(Documents::span), answer.nodes().stream().map(DescribeDocuments::node).toList(),
            answer.proofs().stream().map(Documents::proof).toList(),
            answer.pending().stream().map(Description.Pending::record).map(ChangeDocuments::change).toList(),
            quorum.stall().map(DescribeDocuments::stall), Optional.of(QuorumAnswers.at(quorum)));
    }

    private static StallDocument stall(Stall stall) {
        return new StallDocument(stall.record().offset(), stall.record().epoch(), stall.highWatermark(), stall.waitsFor(),
            stall.isFinal(), stall.line().filter(line -> !stall.isOngoing()));
    }

    private static List<Documents.VoterDocument> committed(Description answer) {
        return answer.committedVoters().map(Documents::voters).orElse(List.of());
    }

    static String source(Description answer) {
        return switch (answer.committed()) {
            case Description.Recorded recorded -> recorded.span().source().name();
            case Description.Fixed _ -> "STATIC";
            case Description.Empty _ -> "NONE";
        };
    }

    private static List<Integer> fixed(Description.Committed committed) {
        return committed instanceof Description.Fixed fixed
            ? fixed.span().voters().map(set -> List.copyOf(set.ids())).orElse(List.of()) : List.of();
    }

    private static Optional<String> whyEmpty(Description.Committed committed) {
        return switch (committed) {
            case Description.Empty empty -> Optional.of(DescribeWords.clause(empty.why()));
            case Description.Fixed fixed when fixed.span().status().isEmpty() ->
                Optional.of("no copy holds the election that lists the static voters");
            case Description.Fixed _, Description.Recorded _ -> Optional.empty();
        };
    }

    private static NodeDocument node(NodeState state) {
        OptionalLong sentinel = state.sentinel() ? OptionalLong.of(-1) : OptionalLong.empty();
        return new NodeDocument(state.id(), state.directoryId().map(DirectoryId::toString),
            state.endpoints().stream().map(Endpoint::toString).toList(), state.role().name(), state.copies(),
            state.sentinel() ? Optional.of(false) : Optional.empty(), state.sentinel() ? sentinel : state.logEndOffset(),
            state.lag(), sentinel, sentinel, Optional.of(DescribeWords.note(state)).filter(n -> !n.isEmpty()));
    }
}
