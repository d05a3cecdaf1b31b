package kraftaudit.audit.facts.history;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.replay.Branch;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.quorum.watermark.Leader;
import kraftaudit.replay.quorum.watermark.Leaders;
import kraftaudit.replay.quorum.watermark.Watermarks;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.textlog.NodeLog;
import kraftaudit.replay.textlog.NodeLog.RaftLine;

/** The {@link Discard}s of a cluster, in the order of the log. What a restore undid had been committed, and is not among them. */
public record DiscardedWrites(List<Discard> all) {
    /** The line about a record that was kept can come this long after its batch began. */
    private static final long LINE_AFTER_RECORD_MS = 200;

    /** Worked out once, for the whole history. */
    public static DiscardedWrites of(Analysis analysis) {
        return analysis.derived(DiscardedWrites.class, whole -> new DiscardedWrites(whole.cluster().main()
            .filter(any -> !whole.cluster().conflict()).map(main -> new Finder(whole, main, new LogClock(whole.cluster(), main),
                    Leaders.all(whole.quorum(), main)).all()).orElse(List.of())));
    }

    /** Those of the leaders that an incident replaced. */
    public List<Discard> in(Incident incident) {
        Set<Integer> epochs = incident.of(Episode.Type.NO_QUORUM_LEADER).stream().map(silence -> silence.from().epoch())
            .collect(Collectors.toSet());
        return all.stream().filter(lost -> epochs.contains(lost.epoch())).toList();
    }

    private record Finder(Analysis analysis, Branch main, LogClock clock, Map<Integer, Leader> leaders) {

        List<Discard> all() {
            List<Discard> found = new ArrayList<>();
            Map<Integer, RaftLine> logged = loggedEnds();
            for (RecordAt election : main.state().elections().map(Event::at).toList()) {
                int epoch = main.held().epochAt(election.offset() - 1).orElse(election.epoch());
                try {
                    if (epoch < election.epoch() && main.isProven(election.offset())) {
                        before(election, epoch, Optional.ofNullable(logged.get(epoch))).ifPresent(found::add);
                    }
                } catch (IOException gone) {
                    // The rules about files report that.
                    return found;
                }
            }
            return found;
        }

        /** By the epoch: where its leader's log ended when it stepped down, or else when it started again. */
        private Map<Integer, RaftLine> loggedEnds() {
            Map<Integer, RaftLine> ends = new HashMap<>();
            for (NodeLog log : analysis.textLogs().nodes()) {
                int led = -1;
                for (RaftLine line : log.raftLines()) {
                    if (line.message() instanceof RaftMessage.Entered entered) {
                        led = entered.leads() ? entered.epoch() : -1;
                    } else if (line.message() instanceof RaftMessage.Loads && led >= 0 && !line.mayBeForged()) {
                        ends.put(led, line);
                    } else if (line.message() == RaftMessage.Break.GAP) {
                        led = -1;
                    }
                }
                log.controllerLines().stream().filter(line -> line.message() instanceof RaftMessage.Wrote)
                    .forEach(line -> ends.put(((RaftMessage.Wrote) line.message()).epoch(), line));
            }
            return ends;
        }

        private static long endOf(RaftLine line) {
            return line.message() instanceof RaftMessage.Wrote wrote ? wrote.logEnd()
                : ((RaftMessage.Loads) line.message()).endOffset();
        }

        private Optional<Discard> before(RecordAt election, int epoch, Optional<RaftLine> line) throws IOException {
            long offset = election.offset();
            Optional<Branch> tail = Watermarks.of(analysis.quorum(), main).tail(offset);
            long copied = tail.map(branch -> branch.held().endOfEpoch(epoch, Long.MAX_VALUE - 1)).orElse(offset);
            long end = Math.max(copied, line.map(Finder::endOf).orElse(offset));
            long from = end > offset ? clock.timeAt(offset - 1) : -1;
            if (from < 0 || analysis.lineage().breaks().stream().anyMatch(event -> event.kind().isSuccession()
                && event.undoneTime().with(event.during()).overlaps(new Interval(from, election.timestamp())))) {
                return Optional.empty();
            }
            OptionalLong until = copied == end ? OptionalLong.of(new LogClock(analysis.cluster(), tail.orElseThrow())
                    .timeAt(end - 1))
                : line.filter(own -> own.message() instanceof RaftMessage.Wrote).map(own -> own.time().utc())
                    .orElse(OptionalLong.empty());
            OptionalInt leader = Stream.ofNullable(leaders.get(epoch)).mapToInt(Leader::id).findFirst();
            List<Change> changes = tail.flatMap(analysis::journalOf).stream().flatMap(journal -> journal.changes().stream())
                .filter(change -> change.at().epoch() == epoch).toList();
            return Optional.of(new Discard(epoch, leader, offset, end - offset, from, until, changes,
                copied == end ? List.of() : applied(leader, from, until.orElse(election.timestamp())),
                copied == end ? String.join(", ", tail.orElseThrow().holders()) : line.orElseThrow().line().toString()));
        }

        private List<RaftMessage.Applied> applied(OptionalInt leader, long after, long until) {
            return leader.stream().mapToObj(analysis.textLogs()::ofNode).flatMap(List::stream)
                .flatMap(log -> log.controllerLines().stream())
                .filter(line -> line.time().utc().orElse(after) > after + LINE_AFTER_RECORD_MS && line.time().millis() <= until)
                .map(RaftLine::message).filter(RaftMessage.Applied.class::isInstance).map(RaftMessage.Applied.class::cast)
                .distinct().toList();
        }
    }
}
