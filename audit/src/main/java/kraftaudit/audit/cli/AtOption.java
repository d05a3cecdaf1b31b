package kraftaudit.audit.cli;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.cli.shell.MomentNotes;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.period.Period;
import kraftaudit.audit.facts.voters.AnswerWords;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.verdict.table.AskedFor;
import kraftaudit.audit.verdict.table.StalledMoments;
import kraftaudit.audit.views.changes.MissingLog;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.quorum.QuorumAnswer;
import kraftaudit.replay.quorum.QuorumHistory;
import picocli.CommandLine.Option;

/** Asks for one high watermark instead of all. */
final class AtOption {
    @Option(names = "--at", paramLabel = "MOMENT", converter = MomentConverter.class,
        description = "the answer at this moment")
    private Optional<Moment> at = Optional.empty();

    /** Chooses the generations that the other methods are then asked about. */
    ChosenGenerations choose(CaptureInput capture) throws IOException {
        ChosenGenerations chosen = ChosenGenerations.at(at.orElse(Moment.END), capture);
        at = at.map(given -> chosen.moment());
        return chosen;
    }

    /** A sentence if {@code --high-watermark} may have been meant as this option. */
    List<String> mistakenOption(List<CaptureHistory> clusters) {
        boolean isGiven = clusters.stream().anyMatch(cluster -> cluster.options().highWatermark().isPresent());
        return isGiven && at.isEmpty() ? List.of("--high-watermark adds your value as a proof, and this answer is for the end of "
            + "the log. To ask about one high watermark, use --at.") : List.of();
    }

    /** Sentences about a time that the logs do not reach; none if all is well. */
    List<String> outside(List<ClusterReport> generations) throws IOException {
        List<String> sentences = new ArrayList<>();
        for (ClusterReport generation : at.isPresent() ? generations : List.<ClusterReport>of()) {
            CaptureHistory cluster = generation.cluster();
            OptionalLong time = at.get().time(cluster);
            if (time.isPresent() && isInSilentEnd(generation)) {
                continue;
            }
            sentences.addAll(MissingLog.outside(cluster, OptionalLong.empty(),
                time.isEmpty() ? time : OptionalLong.of(time.getAsLong() + 1)));
            if (isInGap(cluster)) {
                sentences.add("No copy holds the records of that time, so its high watermark is not known.");
            }
        }
        return sentences;
    }

    /**
     * The high watermark that was asked for; empty for all.
     *
     * @param highest the highest one that a copy reaches
     */
    OptionalLong highWatermark(List<CaptureHistory> clusters, long highest) throws WrongUsage, IOException {
        if (at.isEmpty()) {
            return OptionalLong.empty();
        }
        long asked = switch (at.get()) {
            case Moment.Offset given -> given.offset();
            case Moment.AtRecord record -> record.offset() + 1;
            case Moment.OffsetOrTime number when number.offset() <= highest -> number.offset();
            case Moment.OffsetOrTime _, Moment.End _, Moment.Before _, Moment.Time _, Moment.Clock _ -> -1;
        };
        if (asked > highest) {
            throw new WrongUsage("--at: " + asked + " is beyond every copy; the highest high watermark here is " + highest);
        }
        if (asked >= 0) {
            return OptionalLong.of(asked);
        }
        List<CaptureHistory> logs = clusters.stream().filter(cluster -> cluster.main().isPresent()).toList();
        if (logs.size() != 1) {
            throw new WrongUsage("--at: " + logs.size()
                + " clusters are here, and each has its own clock; give an offset, or the copies of one cluster");
        }
        long high = at.get().highWatermark(logs.get(0));
        // The voters at the end of a gap can be known. Those at a time within it are not.
        return OptionalLong.of(isInGap(logs.get(0)) ? high - 1 : high);
    }

    /** The last millisecond of the time that was asked for, which includes a whole second; empty for an offset. */
    OptionalLong time(CaptureHistory cluster) throws IOException {
        return StalledMoments.lastMillisecond(cluster, at.orElse(Moment.END));
    }

    /** What was asked for, with the answer of each branch if it is a time. */
    AskedFor asked(List<ClusterReport> generations, OptionalLong highWatermark) throws IOException {
        for (ClusterReport generation : generations) {
            OptionalLong time = time(generation.cluster());
            if (time.isPresent()) {
                return AskedFor.time(generation, time.getAsLong(), highWatermark.orElseThrow());
            }
        }
        return new AskedFor(highWatermark, List.of(), OptionalLong.empty());
    }

    /** A sentence if a whole second was asked for, and the voters changed within it. */
    List<String> withinSecond(List<ClusterReport> generations) throws IOException {
        List<String> sentences = new ArrayList<>();
        for (ClusterReport generation : generations) {
            OptionalLong end = time(generation.cluster());
            OptionalLong start = end.isPresent() ? at.orElseThrow().time(generation.cluster()) : end;
            if (!start.equals(end)) {
                QuorumHistory history = QuorumHistory.of(generation.analysis().quorum());
                List<String> first = voters(history, start.getAsLong());
                if (!first.isEmpty() && !first.equals(voters(history, end.getAsLong()))) {
                    sentences.add("This answer is for the end of that second. At its beginning, the committed voters were "
                        + first.get(0) + ".");
                }
            }
        }
        return sentences;
    }

    private static List<String> voters(QuorumHistory history, long time) throws IOException {
        return history.atTime(time).stream().limit(1).filter(answer -> !answer.committed().candidates().isEmpty())
            .map(AnswerWords::voters).toList();
    }

    /** The answer itself then says that the log ends earlier. */
    private boolean isInSilentEnd(ClusterReport generation) throws IOException {
        return QuorumHistory.of(generation.analysis().quorum()).atTime(time(generation.cluster()).orElseThrow()).stream()
            .anyMatch(QuorumAnswer::isInSilentEnd);
    }

    private boolean isInGap(CaptureHistory cluster) throws IOException {
        OptionalLong time = at.orElseThrow().time(cluster);
        long high = at.get().highWatermark(cluster);
        return !new Period(high, high, time, time).withGap(cluster).isEmpty();
    }

    /** A sentence if the voters change with the very record that a bare offset leaves out. */
    List<String> beforeChange(List<CaptureHistory> clusters) {
        return clusters.stream().flatMap(cluster -> at.filter(moment -> moment.in(cluster) instanceof Moment.Offset given
            && cluster.main().stream().flatMap(main -> main.spans().stream()).anyMatch(span -> span.from() == given.offset() + 1))
            .flatMap(moment -> MomentNotes.leavesOut(moment, cluster)).stream()).toList();
    }
}
