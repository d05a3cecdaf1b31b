package kraftaudit.audit.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.ClusterReport;
import kraftaudit.audit.English;
import kraftaudit.audit.answers.BranchName;
import kraftaudit.audit.answers.CommittedVoters;
import kraftaudit.audit.answers.Describe;
import kraftaudit.audit.answers.Described;
import kraftaudit.audit.answers.Description;
import kraftaudit.audit.answers.NodeState;
import kraftaudit.audit.answers.Strain;
import kraftaudit.audit.answers.Transition;
import kraftaudit.audit.quorum.QuorumWords;
import kraftaudit.audit.quorum.Split;
import kraftaudit.audit.stalls.StallWords;
import kraftaudit.audit.watermarks.AnswerThen;
import kraftaudit.audit.watermarks.ProofNames;
import kraftaudit.audit.watermarks.Stall;
import kraftaudit.audit.watermarks.Stalls;
import kraftaudit.audit.watermarks.Standing;
import kraftaudit.audit.watermarks.VoterAnswer;
import kraftaudit.audit.watermarks.Watermarks;
import kraftaudit.audit.words.Names;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Proof;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.VoterSet;

/** {@code describe} in the layout of {@code kafka-metadata-quorum describe}, followed by the evidence for the answer. */
public final class DescribeText {
    private static final String UNKNOWN = "unknown";
    private static final int NAME = 24;

    private DescribeText() {
    }

    /** Which parts to print. Each alone has all of Kafka's layout; together they leave out what repeats or is never known. */
    public enum Part { BOTH, STATUS, REPLICATION }

    /**
     * The answers of one cluster.
     *
     * @param several whether several clusters are described, so that each answer has to name its cluster
     */
    public static void render(Page page, Described described, Part part, boolean several) {
        render(page, described, part, several, Split.all(described.cluster()).stream().map(Split::sentence).toList());
    }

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
                page.line(0, 2, Words.cluster(cluster) + ", " + QuorumWords.whose(cluster, branch(cluster, answer)));
                page.blank();
            }
            boolean hasNoMoment = answer.asked().isEmpty() && answer.logEndOffset().isEmpty() || described.ofTime();
            if (hasNoMoment && answer.highWatermark() == 0 && answer.committed() instanceof Description.Empty outside) {
                page.line(0, 2, English.sentences(List.of(outside.why())) + ".");
                continue;
            }
            if (part == Part.BOTH) {
                lead(page, described, answer);
            }
            if (part != Part.REPLICATION) {
                status(page, described, answer, part);
            }
            if (part == Part.BOTH) {
                overview(page, answer);
            } else if (part == Part.REPLICATION) {
                replication(page, answer);
            }
            basis(page, answer, described, part);
        }
    }

    /** What {@code describe --at H} prints for a cluster, including assumptions that its findings weaken. */
    public static String at(ClusterReport report, long highWatermark) {
        CaptureHistory cluster = report.cluster();
        List<Description> answers = Describe.at(cluster, highWatermark);
        if (answers.isEmpty()) {
            return QuorumWords.noHighWatermark(cluster, highWatermark);
        }
        Page page = new Page(Style.PLAIN);
        render(page, new Described(cluster, answers, Strain.of(cluster, report.findings()), Optional.empty()), Part.BOTH, false);
        return page.toString();
    }

    private static Branch branch(CaptureHistory cluster, Description answer) {
        return cluster.branches().stream().filter(branch -> BranchName.of(branch).equals(answer.branch())).findFirst()
            .orElseThrow();
    }

    /** The answer in a sentence or two, before Kafka's layout. */
    private static void lead(Page page, Described described, Description answer) {
        Optional<String> voters = votersInWords(described, answer);
        if (voters.isEmpty() || answer.committed() instanceof Description.Empty) {
            CommittedVoters last = CommittedVoters.brief(described.cluster());
            if (described.ofTime()) {
                voters.ifPresent(before -> page.line(0, 2, "At that time, the last known committed voters were " + before + ".")
                    .blank());
            } else if (answer.asked().isEmpty() && !last.ids().isEmpty()) {
                page.line(0, 2, "The last known committed voters are " + last.answer() + " (" + last.reason() + ").").blank();
            }
            return;
        }
        if (answer.logEndOffset().isPresent()) {
            page.line(0, 2, "The committed voters are " + voters.get() + "." + stall(described, answer)
                .map(stall -> " " + StallWords.sentences(stall)).orElse(inProgress(answer))).blank();
            return;
        }
        String when = described.ofTime() ? "At that time" : "At high watermark " + Names.number(answer.highWatermark());
        String earlier = then(described, answer).filter(AnswerThen::isOpen).flatMap(then -> then.earliest()
                .flatMap(VoterAnswer::ids).filter(ids -> !then.latest().ids().equals(Optional.of(ids))))
            .map(ids -> " They may still have been " + English.list(ids) + ".").orElse("");
        page.line(0, 2, when + ", the committed voters were " + voters.get() + "." + earlier + inProgress(answer)).blank();
    }

    private static String inProgress(Description answer) {
        return answer.pendingDifference().filter(d -> !d.isEmpty()).map(d -> " A change was in progress: " + d.text() + ".")
            .orElse("");
    }

    private static Optional<String> votersInWords(Described described, Description answer) {
        Watermarks watermarks = new Watermarks(described.cluster(), branch(described.cluster(), answer));
        Optional<String> then = then(described, answer).map(QuorumWords::answer);
        return watermarks.atOrOnMain(then(described, answer).map(AnswerThen::highWatermark).orElse(answer.highWatermark()))
            .map(at -> then.orElseGet(() -> QuorumWords.answer(at)) + source(at.span()));
    }

    /** Empty unless a time was asked for. */
    private static Optional<AnswerThen> then(Described described, Description answer) {
        return !described.ofTime() ? Optional.empty()
            : new Watermarks(described.cluster(), branch(described.cluster(), answer))
                .between(answer.bounds().exposedEnd(), answer.highWatermark(), Optional.empty());
    }

    /** The change that had stalled at the time that was asked for, or else the one that is stalled now. */
    static Optional<Stall> stall(Described described, Description answer) {
        if (described.ofTime()) {
            return then(described, answer).flatMap(AnswerThen::stall);
        }
        return Stalls.ongoing(described.cluster()).filter(stall -> answer.branch().main()
            && answer.asked().stream().allMatch(stall::covers));
    }

    // ---- --status ----

    private static void status(Page page, Described described, Description answer, Part part) {
        CaptureHistory cluster = described.cluster();
        field(page, "ClusterId", cluster.clusterIds().isEmpty() ? UNKNOWN : String.join(", ", cluster.clusterIds()));
        boolean between = answer.asked().isEmpty() && answer.logEndOffset().isEmpty();
        field(page, "LeaderId", answer.leader().map(l -> Integer.toString(l.id()))
            .orElse(between && answer.leaderEpoch().isEmpty() ? "none" : UNKNOWN));
        field(page, "LeaderEpoch", answer.leaderEpoch().isPresent() ? Integer.toString(answer.leaderEpoch().getAsInt())
            : UNKNOWN);
        boolean inferred = answer.asked().isEmpty() && answer.answered().isPresent();
        boolean unshown = answer.asked().isPresent() && answer.highWatermark() > 0 && !answer.exposed();
        boolean isFinal = unshown && !described.ofTime() && new Watermarks(cluster, branch(cluster, answer))
            .at(answer.highWatermark()).filter(at -> at.isOnlyDurable() && !at.disputed()).isPresent();
        boolean open = unshown && !isFinal;
        String condition = described.ofTime() ? " (at most)" : " (if it was reached)";
        String bound = answer.exposed() ? " (at least; Kafka does not store the exact value)"
            : " (these records are final; a leader is shown to have reached " + answer.bounds().exposedEnd() + ")";
        field(page, "HighWatermark", text(answer.answered()) + (open ? condition : "") + (inferred || isFinal ? bound : ""));
        long possible = Math.min(answer.bounds().durableEnd(), Stalls.highestPossible(cluster, branch(cluster, answer)));
        Optional<Stall> stall = stall(described, answer).filter(any -> answer.answered().isPresent());
        if (stall.isPresent()) {
            page.line(NAME, NAME, "(not above " + stall.get().highWatermark() + " while the voter change is stalled)");
        } else if (inferred && part == Part.BOTH && possible > answer.highWatermark()) {
            page.line(NAME, NAME, "(it may have reached " + possible + ": the earlier records can no longer be lost)");
        }
        boolean idsOnly = part == Part.BOTH;
        if (!idsOnly) {
            field(page, "MaxFollowerLag", text(answer.maxFollowerLag()));
            field(page, "MaxFollowerLagTimeMs", UNKNOWN);
        }
        nodes(page, "CurrentVoters", answer.current().voters().map(set -> voters(set, idsOnly)));
        nodes(page, "CommittedVoters", between ? Optional.of(List.of())
            : answer.committedVoters().map(set -> voters(set, idsOnly)));
        if (answer.committed() instanceof Description.Empty empty) {
            CommittedVoters proven = CommittedVoters.of(cluster);
            page.line(NAME, NAME, between || described.ofTime() ? "(" + empty.why() + ")"
                : "last known: " + proven.answer() + " (" + proven.reason() + ")");
        } else if (answer.committed() instanceof Description.Fixed fixed && answer.committedVoters().isEmpty()) {
            page.line(NAME, NAME, "(by the settings: " + QuorumWords.voters(fixed.span()) + ")");
        } else if (described.ofTime()) {
            then(described, answer).filter(voters -> voters.standing() == Standing.UNDECIDED)
                .ifPresent(voters -> page.line(NAME, NAME, "(not proven for that time)"));
        } else if (open) {
            page.line(NAME, NAME, "(if this high watermark was reached)");
        }
        nodes(page, "CurrentObservers", answer.current().voters().map(known -> answer.observers().stream()
            .map(o -> idsOnly ? Integer.toString(o.id()) : node(o.id(), o.directoryId().map(Object::toString), List.of()))
            .toList()));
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
                node.sentinel() ? "-1" : text(node.logEndOffset()), lag(node), missing, missing, node.role().word()));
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
                node.role().word()), atEnd ? List.of(node.sentinel() ? "-1" : text(node.logEndOffset()), lag(node)) : List.of(),
                English.list(node.endpoints())));
        }
        if (!answer.nodes().isEmpty()) {
            page.blank().table(0, rows);
        }
    }

    private static List<String> cells(List<String> identity, List<String> progress, String endpoints) {
        return Stream.of(identity, progress, List.of(endpoints)).flatMap(List::stream).toList();
    }

    // ---- what it rests on ----

    private static void basis(Page page, Description answer, Described described, Part part) {
        page.heading("Evidence");
        Optional<AnswerThen> then = then(described, answer);
        then.ifPresentOrElse(known -> bounds(page, known), () -> highWatermark(page, answer));
        boolean isInLead = part == Part.BOTH && answer.committed() instanceof Description.Recorded;
        if (!isInLead) {
            committed(page, answer, votersInWords(described, answer));
        }
        page.line(2, 6, "Current voters: " + answer.current().voters().map(set -> English.list(List.copyOf(set.ids())))
            .orElse(UNKNOWN) + " (" + answer.current().source() + ")." + inProgress(answer));
        // The answer for an earlier moment does not rest on how far the log got afterwards.
        boolean atEnd = answer.logEndOffset().isPresent();
        if (atEnd) {
            durable(page, answer);
        }
        for (Transition change : answer.pending()) {
            page.line(2, 6, "This high watermark excludes the change at offset " + Names.number(change.offset()) + ": "
                + VoterChangesText.what(change.change()) + " (outcome: " + outcome(change, described).word() + ")");
        }
        ProofText.assumptions(page, 2, atEnd ? shown(answer) : shownFor(answer), described.strains());
        described.stopped().filter(any -> atEnd || !answer.exposed())
            .ifPresent(found -> VoterChangesText.stopped(page, 2, found));
        notes(page, answer, part);
    }

    private static Standing outcome(Transition change, Described described) {
        if (Stalls.ongoing(described.cluster()).filter(stall -> stall.record().equals(change.appended())).isPresent()) {
            return Standing.STALLED;
        }
        return switch (change.status()) {
            case PROVEN -> Standing.COMMITTED;
            case UNPROVEN -> Standing.UNDECIDED;
            case LOST -> Standing.LOST;
        };
    }

    private static void bounds(Page page, AnswerThen then) {
        page.line(2, 6, QuorumWords.bounds(then));
        then.assumptions().forEach(one -> page.line(2, 6, "The proof for that time assumes that " + ProofNames.of(one) + "."));
    }

    private static void highWatermark(Page page, Description answer) {
        String h = Names.number(answer.highWatermark());
        if (answer.highWatermark() == 0) {
            page.line(2, 6, answer.asked().isPresent() ? "Nothing is committed at high watermark 0."
                : "The files do not prove any high watermark.");
        } else if (answer.exposed()) {
            page.line(2, 6, "The files prove that the high watermark reached " + h + ".");
        } else if (answer.status().equals(Optional.of(Status.PROVEN))) {
            page.line(2, 6, "The records below " + h + " can no longer be lost, but no file shows that a leader knew it.");
        } else {
            page.line(2, 6, "The files do not prove that the high watermark reached " + h + ". This is the answer if it did.");
        }
        shownFor(answer).forEach(proof -> evidence(page, proof));
    }

    private static void evidence(Page page, Proof proof) {
        page.line(6, 8, ProofText.evidence(proof));
    }

    private static void committed(Page page, Description answer, Optional<String> voters) {
        if (answer.committed() instanceof Description.Empty empty) {
            page.line(2, 6, "No committed voters are shown, because " + empty.why() + ".");
            voters.filter(any -> answer.asked().isEmpty() && answer.highWatermark() > 0).ifPresent(before ->
                page.line(6, 8, "At high watermark " + Names.number(answer.highWatermark()) + " they were " + before + "."));
            return;
        }
        page.line(2, 6, "Committed voters: " + voters.orElse(UNKNOWN) + (answer.committed() instanceof Description.Fixed
            ? ". A static quorum has no voters record, and KIP-1204 does not say what Kafka would list." : ""));
    }

    private static List<Proof> shownFor(Description answer) {
        return answer.proofs().stream().filter(p -> p.kind().exposed() || !answer.exposed()).toList();
    }

    /** Every proof that is named in the text. */
    private static List<Proof> shown(Description answer) {
        return Stream.concat(shownFor(answer).stream(), answer.bounds().durableProofs().stream()).distinct().toList();
    }

    private static void durable(Page page, Description answer) {
        Description.Bounds bounds = answer.bounds();
        if (bounds.durableEnd() > Math.max(bounds.exposedEnd(), answer.highWatermark())) {
            page.line(2, 6, "The records below " + Names.number(bounds.durableEnd()) + " can no longer be lost."
                + bounds.durableVoters().map(span -> " At that offset, the voters are " + QuorumWords.voters(span) + ".")
                    .orElse(""));
            bounds.durableProofs().stream().filter(p -> !shownFor(answer).contains(p))
                .forEach(proof -> evidence(page, proof));
        }
    }

    private static String source(VoterSpan span) {
        return span.record().filter(record -> record.offset() >= 0).map(record -> span.source() == VoterSource.CHECKPOINT
            ? ", from the checkpoint that ends at " + Names.number(record.offset() + 1)
            : ", set at offset " + Names.number(record.offset())).orElse("");
    }

    private static void notes(Page page, Description answer, Part part) {
        for (NodeState node : answer.nodes()) {
            if (!node.note().isEmpty()) {
                page.line(2, 6, "Node " + node.id() + ": " + node.note() + ".");
            }
        }
        if (answer.nodes().stream().anyMatch(NodeState::sentinel)) {
            page.line(2, 6, "The status Committed marks a committed voter that is neither a current voter nor an observer. "
                + "KIP-1204 shows -1 for it.");
        }
        page.line(2, 6, "The observers are the other copied nodes and the unfenced brokers. Kafka does not store which of them "
            + "were fetching.");
        if (answer.logEndOffset().isPresent()) {
            page.line(2, 6, "LogEndOffset and Lag count only the records that match the log described here. Kafka does not "
                + "store fetch times.");
        } else if (part != Part.BOTH) {
            page.line(2, 6, "Kafka does not store the log ends and fetch times of earlier moments.");
        }
    }
}
