package kraftaudit.audit.rules.catalogue;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.print.English;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.reader.batch.Region;
import kraftaudit.reader.batch.Run;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.health.QuorumHealth;
import kraftaudit.replay.quorum.watermark.Leader;
import kraftaudit.replay.quorum.watermark.Leaders;
import kraftaudit.replay.state.Origin;

/** E09 to E11: statistics of elections. */
final class ElectionRules {
    /** This many elections without a leader deserve a note. Because of random timeouts, most succeed within three attempts. */
    private static final int FAR_AHEAD = 10;
    /** By default, a controller writes a NoOpRecord every half second, and an election takes seconds. */
    private static final long SILENCE_MS = 60_000;
    private static final int NO_OP = 20;

    private ElectionRules() {
    }

    // ---- E09 ----

    static void leftRecord(ClusterInput input, Verdict verdict) {
        SortedSet<Integer> recorded = new TreeSet<>();
        input.cluster().copies().forEach(copy -> {
            copy.held().ranges().forEach(range -> recorded.add(range.epoch()));
            copy.checkpoints().forEach(checkpoint -> recorded.add(checkpoint.id().epoch()));
        });
        SortedMap<Integer, List<CopyHistory>> named = new TreeMap<>();
        input.cluster().copies().forEach(copy -> copy.quorumState()
            .ifPresent(state -> named.computeIfAbsent(state.leaderEpoch(), e -> new ArrayList<>()).add(copy)));
        named.forEach((epoch, by) -> {
            verdict.examined(by.size());
            if (epoch - (long) recorded.last() > FAR_AHEAD) {
                verdict.broken(where(by, epoch), "epoch " + epoch, "a LeaderChange record within " + FAR_AHEAD + " epochs",
                    "the highest epoch with a record is " + recorded.last() + ": " + (epoch - recorded.last())
                    + " elections left none"
                        + namedBy(by));
            } else if (epoch > recorded.last()) {
                by.stream().flatMap(copy -> Leaders.named(copy).stream()).findFirst().ifPresent(leader ->
                    verdict.undecided("what node " + leader.id() + " wrote as the leader of epoch " + epoch
                        + ", which only quorum-state remembers"));
            } else if (epoch > recorded.first() && epoch < recorded.last() && !recorded.contains(epoch)) {
                neverWritten(input, verdict, recorded, epoch, by);
            }
        });
    }

    private static void neverWritten(ClusterInput input, Verdict verdict, SortedSet<Integer> recorded, int epoch,
        List<CopyHistory> by) {
        int before = recorded.headSet(epoch).last();
        int after = recorded.tailSet(epoch).first();
        boolean gapless = input.cluster().branches().stream().map(b -> b.held().ranges())
            .anyMatch(s -> neighbours(s, before, after));
        if (gapless) {
            verdict.broken(where(by, epoch), "epoch " + epoch, "", "has no record in any copy; epoch " + after
                + " follows epoch " + before + namedBy(by));
        } else {
            verdict.undecided("whether epoch " + epoch + " left a record, as no copy holds all of the log between epochs "
                + before
                + " and " + after);
        }
    }

    private static boolean neighbours(List<EpochRange> ranges, int before, int after) {
        for (int i = 1; i < ranges.size(); i++) {
            if (ranges.get(i - 1).epoch() == before && ranges.get(i).epoch() == after
                && ranges.get(i - 1).endOffset() == ranges.get(i).baseOffset()) {
                return true;
            }
        }
        return false;
    }

    private static Where where(List<CopyHistory> by, int epoch) {
        return Where.file(by.get(0).id().name(), by.get(0).scan().quorumState().orElseThrow().file()).inEpoch(epoch);
    }

    private static String namedBy(List<CopyHistory> by) {
        Set<Integer> leaders = by.stream().flatMap(r -> Leaders.named(r).stream()).map(Leader::id)
            .collect(Collectors.toCollection(TreeSet::new));
        return "; quorum-state of " + by.stream().map(r -> r.id().name()).collect(Collectors.joining(", ")) + (leaders.isEmpty()
            ? " names no leader for it" : " knows leader "
            + English.list(leaders) + " of it");
    }

    // ---- E10 ----

    private static Origin lastElection(ClusterInput input, Incident storm) {
        return input.cluster().main().orElseThrow().state().elections().map(Event.LeaderChange::at)
            .filter(at -> at.offset() <= storm.until().offset()).reduce((earlier, later) -> later)
            .map(at -> new Origin(at.offset(), at.epoch(), at.timestamp(), false)).orElseThrow();
    }

    static void churn(ClusterInput input, Verdict verdict) {
        verdict.examined(input.cluster().main().orElseThrow().state().elections().count());
        for (Incident storm : input.analysis().unplanned()) {
            if (storm.type() == Incident.Type.ELECTION_STORM) {
                Origin last = lastElection(input, storm);
                long without = (long) last.epoch() - storm.from().epoch() + 1 - storm.episodes().get(0).amount();
                verdict.broken(Severity.NOTE, HealthRules.where(input.cluster(), last),
                    "epochs " + storm.from().epoch() + " to " + last.epoch(),
                    "fewer than " + QuorumHealth.STORM + " leaders within an hour", storm.episodes().get(0).amount()
                            + " leaders within "
                        + (last.timestamp() - storm.from().timestamp()) / 1000 + " s, from offset " + storm.from().offset()
                        + " to " + last.offset() + (without > 0 ? "; " + English.count(without, "epoch")
                        + " between them left no record"
                        : ""), List.of(IncidentAssessments.of(input.analysis(), storm)));
            }
        }
    }

    // ---- E11 ----

    /** A step forward in time, just before the batch at an offset. */
    private record Silence(long ms, long offset, int epoch, String copy) {
    }

    static void silence(ClusterInput input, Verdict verdict) {
        List<CopyHistory> copies = input.cluster().copies();
        if (copies.stream().flatMap(r -> r.scan().segments().stream())
            .noneMatch(s -> s.recordCounts().getOrDefault(NO_OP, 0L) > 0)) {
            verdict.notApplicable("no log holds NoOpRecords");
            return;
        }
        List<Silence> silences = new ArrayList<>();
        // Before and after voters were set by hand, the quorum was down.
        Set<Integer> byHand = VotersByHand.epochs(input.cluster());
        Set<Map.Entry<Long, Integer>> seen = new HashSet<>();
        for (CopyHistory copy : copies) {
            Run last = null;
            for (Scan segment : copy.scan().segments()) {
                for (Region region : segment.regions()) {
                    if (region instanceof Run run) {
                        verdict.examined(run.batches());
                        if (last != null && last.endOffset() == run.baseOffset() && !byHand.contains(last.epoch())
                            && !byHand.contains(run.epoch())) {
                            silences.add(new Silence(run.stepAfter(last), run.baseOffset(), run.epoch(), copy.id().name()));
                        }
                        silences.add(new Silence(run.silenceMs(), run.silenceOffset(), run.epoch(), copy.id().name()));
                    }
                    last = region instanceof Run run ? run : null;
                }
            }
        }
        silences.removeIf(s -> s.ms() < SILENCE_MS || !seen.add(Map.entry(s.offset(), s.epoch())));
        if (!silences.isEmpty()) {
            Silence longest = silences.stream().reduce((a, b) -> b.ms() > a.ms() ? b : a).orElseThrow();
            verdict.broken(Where.copy(longest.copy()).atOffset(longest.offset()).inEpoch(longest.epoch()),
                "silence before offset "
                + longest.offset(), "a record at least every minute", longest.ms() / 1000 + " s without a record"
                    + (silences.size() == 1 ? "" : ", the longest of " + silences.size() + " silences of a minute or more"));
        }
    }
}
