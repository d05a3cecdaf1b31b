package kraftaudit.audit.rules.start;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.replicas.Outlook;
import kraftaudit.audit.facts.replicas.Replica;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.remedy.repair.OffsetWords;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.reader.identity.LeaderEpochs;
import kraftaudit.reader.node.MessageCount;
import kraftaudit.reader.node.PartitionFolder;
import kraftaudit.replay.health.Episode;

/** N12: messages that an earlier capture shows, and that are gone. What unclean elections cost is told with those elections. */
record LostMessages(Analysis analysis) {
    static final RuleId RULE = RuleId.N12;
    private static final int NAMED = 3;
    private static final Action KEEP_EARLIER = Action.of(Action.Type.FOLLOW_UP, "Keep the earlier capture. It holds lost "
        + "messages, which `kafka-dump-log.sh` reads so that they can be produced again.");

    /**
     * Offsets {@code [from, to)} that a high watermark shows to be committed.
     *
     * @param witness the folder with that high watermark
     * @param held    whether the witness is from an earlier capture, and holds some of them
     */
    private record Loss(Outlook outlook, long from, long to, Replica witness, boolean held) {
    }

    static List<Problem> of(Analysis analysis) {
        LostMessages lost = new LostMessages(analysis);
        List<Loss> overwritten = new ArrayList<>();
        List<Loss> doubtful = new ArrayList<>();
        List<Replica> onceHoled = new ArrayList<>();
        for (Outlook outlook : analysis.replicas().areExamined() ? analysis.replicas().outlooks() : List.<Outlook>of()) {
            List<Replica> earlier = outlook.partition().map(analysis.replicas()::earlier).orElse(List.of());
            if (!earlier.isEmpty()) {
                earlier.stream().filter(Replica::hasHole).forEach(onceHoled::add);
                lost.overwritten(outlook, LostMessages::highWatermark).ifPresentOrElse(overwritten::add,
                    () -> lost.overwrittenAfterCrash(outlook).ifPresent(doubtful::add));
            }
        }
        return Stream.of(problem(overwritten), doubt(doubtful), behindHoles(onceHoled))
            .flatMap(Optional::stream).toList();
    }

    private static long highWatermark(Replica replica) {
        return replica.folder().orElseThrow().highWatermark().orElse(0);
    }

    /**
     * The high watermarks on disk are some seconds old, so what an earlier capture holds beyond them may have been acknowledged.
     * Without a crash, Kafka only discards what was not.
     */
    private Optional<Loss> overwrittenAfterCrash(Outlook outlook) {
        if (analysis.unplanned().stream().flatMap(incident -> incident.of(Episode.Type.UNCLEAN_ELECTION).stream())
            .anyMatch(election -> election.partition().equals(outlook.partition())
                && analysis.replicas().loss(election).atMost().orElse(1) > 0)) {
            return Optional.empty();
        }
        return overwritten(outlook, old -> old.log().exact() ? old.log().end() : 0).filter(any -> analysis.health().episodes()
            .stream().anyMatch(episode -> episode.isFailure() && !episode.isStall()
                && outlook.replicas().stream().anyMatch(replica -> replica.broker() == episode.node())));
    }

    private static Optional<Problem> doubt(List<Loss> losses) {
        if (losses.isEmpty()) {
            return Optional.empty();
        }
        String what = "an earlier capture holds messages that were discarded after a crash, and that may have been acknowledged: "
            + losses.stream().map(LostMessages::range).collect(Collectors.joining("; "));
        Assessment assessment = Assessment.of(Urgency.UNCERTAIN, RULE.rootCause(), IncidentWords.sentence(what))
            .affecting(losses.stream().map(loss -> loss.outlook().name()).toList())
            .shownBy(losses.stream().map(loss -> loss.witness().place()).toList()).needs(KEEP_EARLIER);
        return Optional.of(Problem.note(RULE, what, assessment));
    }

    /** Nothing behind a hole is read, so it is unknown whether another replica had the same. */
    private static Optional<Problem> behindHoles(List<Replica> earlier) {
        if (earlier.isEmpty()) {
            return Optional.empty();
        }
        List<String> names = earlier.stream().map(Replica::partition).distinct().toList();
        String what = "in an earlier capture, batches of " + Names.partitions(names.stream()) + " lie behind a hole in a log. "
            + "A start discards those, so their messages are lost unless another replica had them";
        Assessment assessment = Assessment.of(Urgency.UNCERTAIN, RootCause.own(LostMessages.class, "hole"),
            IncidentWords.sentence(what)).affecting(names).shownBy(earlier.stream().map(Replica::place).toList())
            .needs(Action.of(Action.Type.FOLLOW_UP, "Keep the earlier capture. It may hold lost messages."));
        return Optional.of(Problem.note(RULE, what, assessment));
    }

    /**
     * An earlier capture reaches beyond the offset at which today's log begins a later epoch.
     *
     * @param reach how far a folder of that capture counts
     */
    private Optional<Loss> overwritten(Outlook outlook, ToLongFunction<Replica> reach) {
        List<Replica> earlier = analysis.replicas().earlier(outlook.partition().orElseThrow());
        Optional<Replica> best = isToldWithElection(outlook) ? Optional.empty() : outlook.best(Replica::isServed);
        List<Loss> losses = new ArrayList<>();
        for (Replica old : best.isPresent() ? earlier : List.<Replica>of()) {
            // Without its file of leader epochs, a folder shows only the epoch of its last batch, and nothing beyond that.
            boolean goesByBatch = old.folder().orElseThrow().epochs().isEmpty() && old.log().lastEpoch() >= 0;
            long end = goesByBatch ? Math.min(reach.applyAsLong(old), old.log().end()) : reach.applyAsLong(old);
            int lastEpoch = old.folder().orElseThrow().epochs().stream().filter(start -> start.startOffset() < end)
                .mapToInt(LeaderEpochs.Start::epoch).max().orElse(goesByBatch ? old.log().lastEpoch() : Integer.MAX_VALUE);
            best.get().folder().orElseThrow().epochs().stream().filter(start -> start.epoch() > lastEpoch).findFirst()
                .map(LeaderEpochs.Start::startOffset).filter(fork -> fork < end)
                .ifPresent(fork -> losses.add(new Loss(outlook, fork, end, old, old.log().end() > fork)));
        }
        return losses.stream().max(Comparator.comparingLong(loss -> loss.to() - loss.from()));
    }

    private boolean isToldWithElection(Outlook outlook) {
        return analysis.unplanned().stream().flatMap(incident -> incident.of(Episode.Type.UNCLEAN_ELECTION).stream())
            .anyMatch(election -> election.partition().equals(outlook.partition())
                && analysis.replicas().loss(election).atLeast() > 0);
    }

    private static Optional<Problem> problem(List<Loss> losses) {
        if (losses.isEmpty()) {
            return Optional.empty();
        }
        List<String> names = losses.stream().map(loss -> loss.outlook().name()).toList();
        String what = "committed messages of " + Names.partitions(names.stream()) + " are lost";
        List<String> ranges = losses.stream().map(LostMessages::range).toList();
        String summary = IncidentWords.sentence(what + (ranges.size() <= NAMED ? ": " + String.join("; ", ranges) : ""));
        Assessment assessment = Assessment.of(Urgency.LOST, LostMessages.class, summary).affecting(names)
            .about(losses.stream().map(loss -> loss.witness().broker()).distinct().sorted().toList())
            .shownBy(losses.stream().map(loss -> loss.witness().place()).toList())
            .because(ranges.size() <= NAMED ? List.of() : List.of(String.join("; ", ranges) + "."))
            .because("A high watermark on disk shows that these offsets were committed. Messages after them may be lost as "
                + "well. New messages will reuse the lost offsets. A consumer that is already past those offsets may skip the "
                + "new messages.").because(OffsetWords.meaning(names));
        if (losses.stream().anyMatch(Loss::held)) {
            assessment = assessment.needs(KEEP_EARLIER);
        }
        return Optional.of(Problem.diagnosed(RULE, Problem.Effect.LOST, -1, what + ": " + String.join("; ", ranges), assessment));
    }

    private static String range(Loss loss) {
        PartitionFolder folder = loss.witness().folder().orElseThrow();
        String offsets = loss.outlook().name() + " offsets " + loss.from() + " to " + (loss.to() - 1);
        MessageCount count = MessageCount.of(folder, Math.max(0, Math.min(loss.from(), folder.log().end() - 1)), loss.to());
        if (!Times.isTime(count.lastTime()) || loss.witness().hasHole()) {
            return offsets;
        }
        return offsets + (loss.held() ? ", written from " + Times.second(count.firstTime()) + " on"
            : ", written after " + Times.second(count.lastTime()));
    }
}
