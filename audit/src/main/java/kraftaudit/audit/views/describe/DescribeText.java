package kraftaudit.audit.views.describe;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.voters.AnswerWords;
import kraftaudit.audit.facts.voters.Split;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.verdict.table.QuorumWords;
import kraftaudit.audit.views.audit.Words;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.quorum.Proviso;
import kraftaudit.replay.quorum.QuorumAnswer;
import kraftaudit.replay.quorum.describe.Description;
import kraftaudit.replay.quorum.describe.NodeState;
import kraftaudit.replay.quorum.watermark.Certainty;
import kraftaudit.replay.quorum.watermark.Stall;

/** {@code describe} in the layout of {@code kafka-metadata-quorum describe}, followed by the evidence for the answer. */
public final class DescribeText {
    private static final String UNKNOWN = "unknown";
    private static final int NAME = 24;

    private DescribeText() {
    }

    /** Which parts to print. Each alone has all of Kafka's layout; together they leave out what repeats or is never known. */
    public enum Part { BOTH, STATUS, REPLICATION }

    /** @param conflicts the sentences that say why the copies have committed different records */
    public static void render(Page page, Described described, Part part, boolean several, List<String> conflicts) {
        CaptureHistory cluster = described.cluster();
        if (described.answers().isEmpty()) {
            page.line(0, 2, Words.cluster(cluster) + ": no copy holds a log or a checkpoint, so nothing can be described");
        }
        if (part == Part.BOTH) {
            conflicts.forEach(sentence -> page.line(0, 2, sentence).blank());
        }
        boolean first = true;
        for (Description answer : described.answers()) {
            if (!first) {
                page.blank();
            }
            first = false;
            if (several || described.answers().size() > 1) {
                page.line(0, 2, Words.cluster(cluster) + ", "
                    + QuorumWords.whose(cluster, answer.branch()));
                page.blank();
            }
            boolean hasNoMoment = answer.asked().isEmpty() && answer.logEndOffset().isEmpty() || described.ofTime();
            if (hasNoMoment && answer.highWatermark() == 0 && answer.committed() instanceof Description.Empty outside) {
                page.line(0, 2, English.sentences(List.of(DescribeWords.clause(outside.why()))) + ".");
                continue;
            }
            QuorumAnswer quorum = DescribedMoment.of(described, answer);
            if (part == Part.BOTH) {
                lead(page, quorum, answer);
            }
            if (part != Part.REPLICATION) {
                status(page, described, answer, quorum, part);
            }
            if (part == Part.BOTH) {
                overview(page, answer);
            } else if (part == Part.REPLICATION) {
                replication(page, answer);
            }
            DescribeEvidence.write(page, described, answer, quorum, part);
        }
    }

    /** What {@code describe --at H} prints for a cluster, including assumptions that its findings weaken. */
    public static String at(ClusterReport report, long highWatermark) {
        Described described = Described.of(List.of(report), OptionalLong.of(highWatermark)).get(0);
        return described.answers().isEmpty() ? QuorumWords.noHighWatermark(report.analysis().quorum(), highWatermark)
            : plain(described);
    }

    /**
     * The same for a time, in milliseconds since 1970.
     *
     * @throws IOException if a file can no longer be read
     */
    public static String atTime(ClusterReport report, long time) throws IOException {
        return plain(Described.of(List.of(report), OptionalLong.empty()).get(0).atTime(time, report.analysis()));
    }

    /** The same for the end of the files. */
    public static String present(ClusterReport report) {
        return plain(Described.of(List.of(report), OptionalLong.empty()).get(0));
    }

    private static String plain(Described described) {
        Page page = new Page(Style.PLAIN);
        render(page, new Described(described.cluster(), described.answers(), described.strains(), Optional.empty(),
                described.analysis(), described.time()), Part.BOTH, false,
            Split.sentences(described.analysis()));
        return page.toString();
    }

    /** The answer in a sentence or two, before Kafka's layout. */
    private static void lead(Page page, QuorumAnswer quorum, Description answer) {
        if (quorum.committed().candidates().isEmpty()) {
            return;
        }
        // Kafka would have listed no committed voters while its leader did not know the high watermark.
        String voters = answer.committed() instanceof Description.Empty ? "last known committed voters" : "committed voters";
        String subject = switch (quorum.asked()) {
            case PRESENT -> "The " + voters + (quorum.committed().proviso(Proviso.AsOf.class).isPresent() ? " were " : " are ");
            case TIME -> "At that time, the " + voters + " were ";
            case HIGH_WATERMARK -> "At high watermark " + Names.number(answer.highWatermark()) + ", the " + voters
                + (quorum.certainty() == Certainty.STALLED ? " would be " : " were ");
        };
        Optional<String> change = AnswerWords.change(quorum).filter(any -> quorum.asked() != QuorumAnswer.Asked.PRESENT);
        page.line(0, 2, subject + AnswerWords.withReason(quorum) + "." + change.map(" "::concat).orElse(""));
        page.line(0, 2, AnswerWords.clusterIdCheck(quorum)).blank();
    }

    // ---- --status ----

    private static void status(Page page, Described described, Description answer, QuorumAnswer quorum, Part part) {
        CaptureHistory cluster = described.cluster();
        field(page, "ClusterId", cluster.clusterIds().isEmpty() ? UNKNOWN : String.join(", ", cluster.clusterIds()));
        boolean between = answer.asked().isEmpty() && answer.logEndOffset().isEmpty();
        field(page, "LeaderId", answer.leader().map(l -> Integer.toString(l.id()))
            .orElse(between && answer.leaderEpoch().isEmpty() ? "none shown" : UNKNOWN));
        field(page, "LeaderEpoch", answer.leaderEpoch().isPresent() ? Integer.toString(answer.leaderEpoch().getAsInt())
            : UNKNOWN);
        highWatermark(page, answer, quorum);
        boolean idsOnly = part == Part.BOTH;
        if (!idsOnly) {
            field(page, "MaxFollowerLag", text(answer.maxFollowerLag()));
            field(page, "MaxFollowerLagTimeMs", UNKNOWN);
        }
        nodes(page, "CurrentVoters", answer.current().voters().map(set -> voters(set, idsOnly)));
        nodes(page, "CommittedVoters", between ? Optional.of(List.of())
            : answer.committedVoters().map(set -> voters(set, idsOnly)));
        caveat(answer, quorum).ifPresent(words -> page.line(NAME, NAME, words));
        nodes(page, "CurrentObservers", answer.current().voters().map(known -> answer.observers().stream()
            .map(o -> idsOnly ? Integer.toString(o.id()) : node(o.id(), o.directoryId().map(Object::toString), List.of()))
            .toList()));
    }

    private static void highWatermark(Page page, Description answer, QuorumAnswer quorum) {
        QuorumAnswer.HighWatermark range = quorum.highWatermark();
        boolean hasRange = quorum.asked() == QuorumAnswer.Asked.TIME && quorum.outside().isEmpty() && range.estimate() > 0;
        if (answer.answered().isEmpty() && !hasRange) {
            field(page, "HighWatermark", UNKNOWN);
            return;
        }
        if (quorum.asked() == QuorumAnswer.Asked.HIGH_WATERMARK) {
            field(page, "HighWatermark", answer.highWatermark() + bound(answer, quorum));
        } else if (range.atLeast() < range.atMost()) {
            field(page, "HighWatermark", range.atLeast() + " to " + range.atMost()
                + AnswerWords.probably(range, Long.toString(range.estimate())) + " (Kafka does not store the exact value)");
        } else {
            boolean isLogged = quorum.stall().filter(Stall::isExact).isPresent();
            field(page, "HighWatermark", range.atMost() + (isLogged ? " (as its leader logged it)" : ""));
        }
        long replicated = answer.ends().durableEnd();
        if (quorum.stall().isPresent()) {
            page.line(NAME, NAME, "(not above " + quorum.stall().get().highWatermark() + " while the voter change is stalled)");
        } else if (quorum.asked() == QuorumAnswer.Asked.PRESENT && range.atLeast() <= replicated && replicated < range.atMost()) {
            page.line(NAME, NAME, "(only the records below " + replicated + " are known to be on a majority)");
        }
    }

    /** What the files show of a high watermark that was asked for. */
    private static String bound(Description answer, QuorumAnswer quorum) {
        if (quorum.highWatermark().shown() >= answer.highWatermark()) {
            return "";
        }
        return mayNotBeReached(answer, quorum) ? " (if it was reached)"
            : " (these records are final; a leader is shown to have reached " + quorum.highWatermark().shown() + ")";
    }

    private static boolean mayNotBeReached(Description answer, QuorumAnswer quorum) {
        boolean isFinal = answer.status().equals(Optional.of(Status.PROVEN)) && quorum.certainty() != Certainty.SPLIT;
        return quorum.asked() == QuorumAnswer.Asked.HIGH_WATERMARK && quorum.highWatermark().shown() < answer.highWatermark()
            && !isFinal;
    }

    /** The line below the committed voters, if Kafka's layout alone would mislead. */
    private static Optional<String> caveat(Description answer, QuorumAnswer quorum) {
        boolean isPresent = quorum.asked() == QuorumAnswer.Asked.PRESENT;
        return switch (answer.committed()) {
            case Description.Empty empty -> Optional.of(isPresent ? "last known: " + AnswerWords.withReason(quorum)
                : "(" + DescribeWords.clause(empty.why()) + ")");
            case Description.Fixed fixed when answer.committedVoters().isEmpty() ->
                Optional.of("(" + (fixed.span().voters().isPresent() ? "by the settings: " + QuorumWords.voters(fixed.span())
                    : AnswerWords.reason(quorum)) + ")");
            case Description.Fixed _, Description.Recorded _ when quorum.committed().candidates().size() > 1 ->
                Optional.of("(last known" + (isPresent ? "" : "; " + AnswerWords.voters(quorum)) + ")");
            case Description.Fixed _, Description.Recorded _ -> {
                boolean isHypothetical = mayNotBeReached(answer, quorum) || quorum.certainty() == Certainty.STALLED;
                yield isHypothetical ? Optional.of("(if this high watermark was reached)") : Optional.empty();
            }
        };
    }

    /** Without a known leader, any voter can have been it. */
    private static String role(NodeState node, Description answer) {
        return node.role() == NodeState.Role.FOLLOWER && answer.leader().isEmpty() ? "-" : DescribeWords.role(node);
    }

    private static void field(Page page, String name, String value) {
        page.line(0, NAME, name + ":" + " ".repeat(NAME - name.length() - 1) + value);
    }

    /** A list on one line if it fits, otherwise one node on each line. */
    private static void nodes(Page page, String name, Optional<List<String>> nodes) {
        String line = nodes.map(list -> String.join(", ", list)).orElse(UNKNOWN);
        if (nodes.isEmpty() || NAME + line.length() + 2 <= page.width()) {
            field(page, name, nodes.isEmpty() ? line : "[" + line + "]");
            return;
        }
        List<String> list = nodes.get();
        for (int i = 0; i < list.size(); i++) {
            String node = (i == 0 ? "[" : " ") + list.get(i) + (i == list.size() - 1 ? "]" : ",");
            if (i == 0) {
                field(page, name, node);
            } else {
                page.line(NAME, NAME + 1, node);
            }
        }
    }

    private static String text(OptionalLong value) {
        return value.isPresent() ? Long.toString(value.getAsLong()) : UNKNOWN;
    }

    private static List<String> voters(VoterSet set, boolean idsOnly) {
        return set.voters().stream().map(voter -> idsOnly ? Integer.toString(voter.id()) : voter(voter)).toList();
    }

    private static String voter(Voter voter) {
        return node(voter.id(), voter.directoryId().isZero() ? Optional.empty() : Optional.of(voter.directoryId().toString()),
            voter.endpoints().stream().map(Object::toString).toList());
    }

    /** With the same quotes and spaces as Kafka's tool. */
    private static String node(int id, Optional<String> directoryId, List<String> endpoints) {
        return "{\"id\": " + id + ", \"directoryId\": " + directoryId.map(d -> "\"" + d + "\"").orElse("null")
            + (endpoints.isEmpty() ? "" : ", \"endpoints\": "
            + endpoints.stream().map(e -> "\"" + e + "\"").collect(Collectors.joining(", ", "[", "]"))) + "}";
    }

    // ---- --replication ----

    /** A dash if it is unknown: a word would make the row too long. */
    private static String lag(NodeState node) {
        return node.lag().isPresent() ? Long.toString(node.lag().getAsLong()) : "-";
    }

    private static void replication(Page page, Description answer) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("NodeId", "DirectoryId", "LogEndOffset", "Lag", "LastFetchTimestamp", "LastCaughtUpTimestamp",
            "Status"));
        for (NodeState node : answer.nodes()) {
            String missing = node.sentinel() ? "-1" : UNKNOWN;
            rows.add(List.of(Integer.toString(node.id()), node.directoryId().map(Object::toString).orElse("-"),
                node.sentinel() ? "-1" : text(node.logEndOffset()), lag(node), missing, missing, role(node, answer)));
        }
        page.compact(rows);
    }

    /** Each node once, with what the short lists leave out. Only the end of the log has log ends. */
    private static void overview(Page page, Description answer) {
        boolean atEnd = answer.logEndOffset().isPresent();
        boolean anyEndpoint = answer.nodes().stream().anyMatch(node -> !node.endpoints().isEmpty());
        List<List<String>> rows = new ArrayList<>();
        rows.add(cells(List.of("NodeId", "DirectoryId", "Status"), atEnd ? List.of("LogEndOffset", "Lag") : List.of(),
            anyEndpoint ? "Endpoints" : ""));
        for (NodeState node : answer.nodes()) {
            rows.add(cells(List.of(Integer.toString(node.id()), node.directoryId().map(Object::toString).orElse("-"),
                role(node, answer)), atEnd ? List.of(node.sentinel() ? "-1" : text(node.logEndOffset()), lag(node)) : List.of(),
                English.list(node.endpoints())));
        }
        if (!answer.nodes().isEmpty()) {
            page.blank().table(0, rows);
        }
    }

    private static List<String> cells(List<String> identity, List<String> progress, String endpoints) {
        return Stream.of(identity, progress, List.of(endpoints)).flatMap(List::stream).toList();
    }
}
