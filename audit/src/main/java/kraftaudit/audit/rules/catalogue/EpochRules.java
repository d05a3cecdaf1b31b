package kraftaudit.audit.rules.catalogue;

import static kraftaudit.audit.facts.Severity.IRREGULAR;
import static kraftaudit.audit.facts.Severity.NOTE;
import static kraftaudit.audit.facts.Severity.VIOLATION;
import static kraftaudit.audit.rules.catalogue.RuleRows.rule;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.audit.rules.Need;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.reader.batch.Run;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.Place;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.reader.identity.LeaderEpochs;
import kraftaudit.reader.identity.QuorumState;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochSpan;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.health.QuorumHealth;
import kraftaudit.replay.plan.crash.RepairBatch;

/**
 * E: epochs and leaders. {@link LeaderChangeRules} checks the contents of LeaderChange records, and {@link ElectionRules} how
 * elections went.
 */
final class EpochRules {
    static final List<Rule> ROWS = List.of(
        rule(RuleId.E01, "Leader epochs never decrease along a log", VIOLATION, Set.of(Need.SEGMENT), EpochRules::monotonic),
        rule(RuleId.E02, "An epoch has one leader", VIOLATION, Set.of(Need.LOG), EpochRules::oneLeader),
        rule(RuleId.E03, "An epoch begins with its only LeaderChange record", IRREGULAR, Set.of(Need.LOG), EpochRules::begins),
        rule(RuleId.E04, "No quorum-state is behind its log", IRREGULAR, Set.of(Need.LOG, Need.QUORUM_STATE),
            EpochRules::quorumState),
        rule(RuleId.E05, "Every leader-epoch-checkpoint agrees with its log", IRREGULAR, Set.of(Need.LOG, Need.LEADER_EPOCHS),
            EpochRules::leaderEpochs),
        rule(RuleId.E06, "A leader is among the voters that its LeaderChange record lists", IRREGULAR, Set.of(Need.LOG),
        LeaderChangeRules::leaderListed),
        rule(RuleId.E07, "A majority of the listed voters granted every leader its epoch", VIOLATION, Set.of(Need.LOG),
        LeaderChangeRules::granted),
        rule(RuleId.E08, "A LeaderChange record lists the voters in force before it", IRREGULAR, Set.of(Need.LOG),
            LeaderChangeRules::votersListed),
        rule(RuleId.E09, "Every epoch that a quorum-state names has left a record", NOTE, Set.of(Need.LOG, Need.QUORUM_STATE),
        ElectionRules::leftRecord),
        rule(RuleId.E10, "Fewer than " + QuorumHealth.STORM + " leaders take over within an hour", NOTE, Set.of(Need.LOG),
        ElectionRules::churn),
        rule(RuleId.E11, "A log with regular NoOpRecords never pauses for a minute", NOTE, Set.of(Need.SEGMENT),
        ElectionRules::silence),
        rule(RuleId.E12, "A majority of the voters in force elected every leader", VIOLATION, Set.of(Need.LOG, Need.VOTERS),
        LeaderChangeRules::elected),
        rule(RuleId.E13, "The quorum has a leader at the end", IRREGULAR, Set.of(), LeaderAtEnd::check));

    private EpochRules() {
    }

    private static void monotonic(ClusterInput input, Verdict verdict) {
        for (CopyHistory copy : input.cluster().copies()) {
            Placed beforeLast = null;
            Placed last = null;
            for (Scan segment : copy.scan().segments()) {
                for (Run run : segment.runs()) {
                    Placed here = new Placed(run, segment);
                    verdict.examined(run.batches());
                    if (last != null && run.epoch() < last.run().epoch()) {
                        goesBack(verdict, copy, beforeLast, last, here);
                    }
                    beforeLast = last;
                    last = here;
                }
            }
        }
    }

    private record Placed(Run run, Scan segment) {
        Where where(CopyHistory copy) {
            return Where.place(copy.id().name(), new Place(segment.file().name(), run.position(), 0)).atOffset(run.baseOffset())
                .inEpoch(run.epoch());
        }
    }

    /** If data records begin a higher epoch between batches of lower epochs, they are the oddity, not what follows them. */
    private static void goesBack(Verdict verdict, CopyHistory copy, Placed beforeLast, Placed last, Placed here) {
        if (beforeLast != null && beforeLast.run().epoch() <= here.run().epoch() && !last.run().firstIsControl()) {
            int from = beforeLast.run().epoch();
            int to = here.run().epoch();
            verdict.broken(last.where(copy), "epoch between its neighbours",
                Offsets.range(from, to) + ", as before and after it",
                last.run().epoch() + ", which no LeaderChange record begins; the checksum does not cover it");
        } else {
            verdict.broken(here.where(copy), "epoch goes back", last.run().epoch() + " or above",
                Integer.toString(here.run().epoch()));
        }
    }

    /** A place that names the leader of an epoch. */
    private record Naming(int leader, Where where, String place) {
    }

    private static void oneLeader(ClusterInput input, Verdict verdict) {
        SortedMap<Integer, List<Naming>> byEpoch = new TreeMap<>();
        // The leader from before a forced recovery only counts while a node still follows it.
        List<RecordAt> takeovers = VotersByHand.takeovers(input.cluster());
        for (CopyHistory copy : input.cluster().copies()) {
            for (LogState.Sourced sourced : copy.state().events().of(Event.LeaderChange.class)) {
                Event.LeaderChange change = (Event.LeaderChange) sourced.event();
                if (isTakenOver(takeovers, change.at().epoch(), change.at().offset())) {
                    continue;
                }
                byEpoch.computeIfAbsent(change.at().epoch(), e -> new ArrayList<>()).add(new Naming(change.leaderId(),
                    Where.record(copy.id().name(), change.at()), "offset " + change.at().offset() + " of " + copy.id().name()));
            }
        }
        for (CopyHistory copy : input.cluster().copies()) {
            boolean precedesTakeover = !input.cluster().series().isCurrent(copy.id().name())
                && isTakenOver(takeovers, copy.held().lastEpoch().orElse(-1), copy.held().endOffset() - 1);
            if (precedesTakeover || Generations.isOfUndoneTime(copy, input.analysis())) {
                continue;
            }
            copy.scan().quorumState().ifPresent(
                reading -> reading.value().filter(s -> s.leaderId().isPresent()).ifPresent(state ->
                byEpoch.computeIfAbsent(state.leaderEpoch(), e -> new ArrayList<>()).add(new Naming(state.leaderId().getAsInt(),
                    Where.file(copy.id().name(), reading.file()).inEpoch(state.leaderEpoch()),
                    "quorum-state of " + copy.id().name()))));
        }
        byEpoch.forEach((epoch, namings) -> {
            verdict.examined();
            SortedSet<Integer> leaders = namings.stream().map(Naming::leader).collect(Collectors.toCollection(TreeSet::new));
            if (leaders.size() > 1) {
                int first = namings.get(0).leader();
                Naming other = namings.stream().filter(n -> n.leader() != first).findFirst().orElseThrow();
                verdict.brokenBy(List.copyOf(leaders), other.where(), "epoch " + epoch, "one leader",
                    leaders.stream().map(leader -> "leader " + leader + " ("
                    + namings.stream().filter(n -> n.leader() == leader).findFirst().orElseThrow().place() + ")")
                    .collect(Collectors.joining(" and ")));
            }
        });
    }

    private static boolean isTakenOver(List<RecordAt> takeovers, int epoch, long offset) {
        return takeovers.stream().anyMatch(takeover -> takeover.epoch() == epoch && offset < takeover.offset());
    }

    private static void begins(ClusterInput input, Verdict verdict) {
        Set<String> seen = new HashSet<>();
        Set<Integer> byHand = VotersByHand.epochs(input.cluster());
        List<Long> takeovers = VotersByHand.takeovers(input.cluster()).stream().map(RecordAt::offset).toList();
        for (CopyHistory copy : input.cluster().copies()) {
            Map<Integer, List<Event.LeaderChange>> changes = copy.state().elections()
                .filter(change -> !takeovers.contains(change.at().offset()) || beginsEpoch(change, copy))
                .collect(Collectors.groupingBy(change -> change.at().epoch()));
            for (int i = 0; i < copy.epochs().size(); i++) {
                EpochSpan span = copy.epochs().get(i);
                // Records that several copies have are checked once.
                if (!byHand.contains(span.epoch()) && seen.add(span.epoch() + " at " + span.startOffset())) {
                    begins(verdict, copy, span, i == 0, changes.getOrDefault(span.epoch(), List.of()));
                }
            }
        }
    }

    private static boolean beginsEpoch(Event.LeaderChange change, CopyHistory copy) {
        return copy.epochs().stream().anyMatch(span -> span.startOffset() == change.at().offset());
    }

    private static void begins(Verdict verdict, CopyHistory copy, EpochSpan span, boolean first,
        List<Event.LeaderChange> changes) {
        if (!span.startIsHere()) {
            if (!first) {
                verdict.undecided("how epoch " + span.epoch() + " begins, as " + copy.id().name()
                    + " has no records before offset "
                    + span.startOffset());
            }
            return;
        }
        verdict.examined();
        Where where = span.leaderChange().map(c -> Where.record(copy.id().name(), c.at()))
            .orElse(Where.copy(copy.id().name()).atOffset(span.startOffset()).inEpoch(span.epoch()));
        String subject = "epoch " + span.epoch();
        // Logs of Kafka 3.3 to 3.5 have their bootstrap records before the first LeaderChange.
        boolean bornBefore = span.startOffset() == 0 && !changes.isEmpty();
        if (changes.isEmpty()) {
            if (copy.held().firstBreak().stream().anyMatch(b -> b < span.endOffset())) {
                verdict.undecided("whether epoch " + span.epoch() + " has a LeaderChange record, as the log is damaged below "
                    + span.endOffset());
            } else {
                verdict.broken(Severity.VIOLATION, where, subject, "a LeaderChange record at " + span.startOffset(),
                    "no LeaderChange record");
            }
        } else if (changes.get(0).at().offset() != span.startOffset() && !bornBefore) {
            verdict.broken(where, subject, "its LeaderChange record at " + span.startOffset(),
                "it is at " + changes.get(0).at().offset());
        }
        if (changes.size() > 1) {
            verdict.broken(Where.record(copy.id().name(), changes.get(1).at()), subject, "one LeaderChange record",
                changes.size() + " of them, at " + changes.stream().map(c -> Long.toString(c.at().offset()))
                .collect(Collectors.joining(", ")));
        }
    }

    private static void quorumState(ClusterInput input, Verdict verdict) {
        for (CopyHistory copy : input.cluster().copies()) {
            Optional<QuorumState> state = copy.quorumState();
            if (state.isEmpty() || copy.held().lastEpoch().isEmpty()) {
                continue;
            }
            verdict.examined();
            int last = copy.held().lastEpoch().getAsInt();
            // Nobody voted in the epoch of a repair, and Kafka takes that epoch from the log when it starts.
            if (state.get().leaderEpoch() < last && !RepairBatch.endsLogOf(copy)) {
                verdict.broken(Where.file(copy.id().name(), copy.scan().quorumState().get().file())
                    .inEpoch(state.get().leaderEpoch()),
                    "leaderEpoch", last + " or above, the last epoch of the log", Integer.toString(state.get().leaderEpoch()));
            }
        }
    }

    private static void leaderEpochs(ClusterInput input, Verdict verdict) {
        for (CopyHistory copy : input.cluster().copies()) {
            Optional<LeaderEpochs> entries = copy.scan().leaderEpochs().flatMap(r -> r.value());
            if (entries.isEmpty() || copy.held().isEmpty()) {
                continue;
            }
            Where where = Where.file(copy.id().name(), copy.scan().leaderEpochs().get().file());
            NavigableMap<Integer, EpochSpan> spans = new TreeMap<>();
            copy.epochs().forEach(span -> spans.putIfAbsent(span.epoch(), span));
            LeaderEpochs.Start last = null;
            for (LeaderEpochs.Start start : entries.get().starts()) {
                verdict.examined();
                if (last != null && (start.epoch() <= last.epoch() || start.startOffset() < last.startOffset())) {
                    verdict.broken(where.inEpoch(start.epoch()), "entry " + entry(start), "increasing epochs and offsets",
                        "it comes after " + entry(last));
                } else {
                    agrees(verdict, copy, Optional.ofNullable(spans.get(start.epoch())), where, start, last == null);
                    if (last != null) {
                        skipped(verdict, spans, where, last, start);
                    }
                }
                last = start;
            }
        }
    }

    /** An epoch that begins in the log, but has no entry between those of its neighbours. */
    private static void skipped(Verdict verdict, NavigableMap<Integer, EpochSpan> spans, Where where, LeaderEpochs.Start last,
        LeaderEpochs.Start next) {
        spans.subMap(last.epoch(), false, next.epoch(), false).values().stream().filter(EpochSpan::startIsHere).findFirst()
            .ifPresent(span ->
            verdict.broken(where.inEpoch(span.epoch()).atOffset(span.startOffset()), "epoch " + span.epoch(),
                "an entry between " + entry(last) + " and " + entry(next), "no entry; it begins at offset " + span.startOffset()
                + " of the log"));
    }

    private static void agrees(Verdict verdict, CopyHistory copy, Optional<EpochSpan> span, Where where, LeaderEpochs.Start start,
                               boolean first) {
        // A leader stores its epoch before it appends. The first entry is raised to the log start, which can be within a
        // segment, and after the end of a log that was copied earlier.
        boolean notYetWritten = span.isEmpty() && start.startOffset() >= copy.held().endOffset();
        boolean cutOff = span.isEmpty() && start.startOffset() <= copy.held().startOffset();
        if (notYetWritten || cutOff) {
            return;
        }
        if (span.isEmpty()) {
            if (copy.held().epochAt(start.startOffset()).isEmpty()) {
                verdict.undecided("entry " + entry(start) + " of " + copy.id().name()
                    + ", as that offset is missing or damaged in its log");
            } else {
                verdict.broken(where.inEpoch(start.epoch()).atOffset(start.startOffset()), "entry " + entry(start),
                    "batches of that epoch",
                    "the log has epoch " + copy.held().epochAt(start.startOffset()).getAsInt() + " at " + start.startOffset());
            }
        } else if (span.get().startIsHere() && span.get().startOffset() != start.startOffset()
            && !(first && start.startOffset() > span.get().startOffset())) {
            verdict.broken(where.inEpoch(start.epoch()).atOffset(start.startOffset()), "entry " + entry(start),
                "offset " + span.get().startOffset() + ", where the epoch begins in the log", "offset " + start.startOffset());
        }
    }

    private static String entry(LeaderEpochs.Start start) {
        return start.epoch() + " " + start.startOffset();
    }
}
