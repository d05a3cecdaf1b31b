package kraftaudit.gui;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.facts.voters.AnswerWords;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.rules.controllers.Leadership;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.views.timeline.Fact;
import kraftaudit.audit.views.timeline.Figure;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.LeaderFigure;
import kraftaudit.audit.views.timeline.StateFigure;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Symbol;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.gui.explore.Explorer;
import kraftaudit.gui.explore.ItemFacts;
import kraftaudit.gui.model.Search;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.replay.Status;
import kraftaudit.replay.quorum.QuorumAnswer;
import kraftaudit.replay.quorum.QuorumHistory;
import kraftaudit.replay.quorum.watermark.Outside;
import kraftaudit.replay.quorum.watermark.Stall;
import kraftaudit.written.Captures;
import kraftaudit.written.Slow;
import kraftaudit.written.Sweep;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The lanes, their cards and the search results only show the answer that stands below them. This holds for each generation of
 * a restored cluster, for each side of a split, and for collected folders.
 */
class LanesLawTest {
    private static final int QUESTIONS_PER_BAR = 12;
    /** Times are only compared this far inside a bar, because an answer allows for the last fetch and the last record. */
    private static final long MARGIN_MS = 1100;
    private static final Pattern HIGH_WATERMARKS =
        Pattern.compile("(?i)high watermarks?:? (?:at most )?(?:[0-9,]+ to )?([0-9,]+)");

    private final Map<String, String> contradictions = new TreeMap<>();
    private final Set<String> compared = new TreeSet<>();

    static Stream<Path> captures() throws IOException {
        List<Path> all = new ArrayList<>();
        for (String folder : List.of("histories", "voters")) {
            try (Stream<Path> files = Files.list(Path.of("../audit/src/test", folder))) {
                files.filter(file -> file.toString().endsWith(".tar.xz")).sorted().forEach(all::add);
            }
        }
        // In this one, a node has appended the cluster's records to a later log of its own, so that its times run backwards.
        return all.stream().filter(file -> !file.endsWith("standalone-beside-earlier.tar.xz"))
            .filter(Sweep.quarter(LanesLawTest.class));
    }

    @ParameterizedTest
    @ValueSource(strings = {"histories/restore-only-in-check", "histories/clone-borrows-watermark",
        "histories/collected-restore-passes", "voters/stalled-addition-called-committed"})
    void inARestoreASplitACollectedFolderAndAStall(String name) throws Exception {
        inEveryPackedCapture(Path.of("../audit/src/test", name + ".tar.xz"));
        assertTrue(compared.containsAll(List.of("voters", "leader", "controller", "card", "search")), compared::toString);
    }

    @Slow
    @ParameterizedTest
    @MethodSource("captures")
    void inEveryPackedCapture(Path archive) throws Exception {
        CaptureInput capture = CaptureLoader.load(CaptureFinder.find(List.of(Captures.unpacked(archive))),
            Pipe.Settings.defaults(),
            CaptureLoader.Progress.NONE);
        List<Analysis> generations = capture.analyses().stream().flatMap(one -> one.generations().stream()).toList();
        for (Analysis generation : generations) {
            CaptureInput own = Generations.only(capture, List.of(generation));
            AuditReport report = Rules.check(own);
            compare(new Explorer(own, report, report.clusters().get(0), Answers.of(report).triage(), ComplianceRequest.DEFAULT),
                report.clusters().get(0));
        }
        assertEquals(Map.of(), contradictions);
    }

    private void compare(Explorer explorer, ClusterReport report) throws IOException {
        Timeline timeline = explorer.timeline();
        for (Lane lane : timeline.lanes()) {
            for (Item bar : lane.items()) {
                for (long time : timesIn(lane, bar)) {
                    boolean isPresent = Generations.of(report.analysis()).endedBy().isEmpty();
                    Analysis then = Generations.analysisOf(report.analysis().lineage().inUseAt(time), report.analysis());
                    if (!isPresent && report.analysis().quorum().isOfEarlierLog(time)) {
                        // Only the timeline of the present has the earlier logs.
                        assertFalse(lane.subject().isMain(Subject.Type.VOTER_SETS) && bar.fact() instanceof Fact.Voters,
                            () -> bar + " at " + Instant.ofEpochMilli(time));
                        continue;
                    }
                    QuorumHistory.of((isPresent ? then : report.analysis()).quorum()).atTime(time).stream()
                            .filter(answer -> isOnSide(answer, lane)).findFirst()
                        .ifPresent(answer -> new Comparison(timeline, lane, bar, time, answer).run());
                }
            }
        }
    }

    private static List<Long> timesIn(Lane lane, Item bar) {
        long first = bar.timestampFrom() + MARGIN_MS;
        long last = bar.timestampTo() - MARGIN_MS;
        boolean isOfQuorum = lane.hasFigures() || lane.subject().is(Subject.Type.VOTER_SETS);
        if (!isOfQuorum || bar.timestampFrom() < 0 || first > last) {
            return List.of();
        }
        return LongStream.rangeClosed(0, QUESTIONS_PER_BAR).map(i -> first + i * (last - first) / QUESTIONS_PER_BAR).boxed()
            .toList();
    }

    private static boolean isOnSide(QuorumAnswer answer, Lane lane) {
        return answer.branch().filter(branch -> lane.subject().onlyOn().map(branch.copies()::equals).orElse(branch.isMain()))
            .isPresent();
    }

    /** One bar beside the answer for a time within it. */
    private final class Comparison {
        private final Timeline timeline;
        private final Lane lane;
        private final Item bar;
        private final long time;
        private final QuorumAnswer answer;

        Comparison(Timeline timeline, Lane lane, Item bar, long time, QuorumAnswer answer) {
            this.timeline = timeline;
            this.lane = lane;
            this.bar = bar;
            this.time = time;
            this.answer = answer;
        }

        void run() {
            Figure figure = lane.figure(bar).orElse(null);
            if (figure instanceof LeaderFigure leader) {
                expect("leader", answer.leader().filter(known -> known.id().isPresent())
                    .map(known -> known.id().equals(leader.period().leader()) || lostMajority(leader.period(), known.epoch()))
                    .orElse(true));
            } else if (figure instanceof StateFigure state && state.symbol() == Symbol.LEADER) {
                expect("controller", periodsThen().anyMatch(period -> period.leader().equals(OptionalInt.of(state.state().node()))
                    || answer.leader().filter(known -> lostMajority(period, known.epoch())).isPresent()));
            } else if (lane.subject().is(Subject.Type.VOTER_SETS) && !bar.status().equals(Optional.of(Status.LOST))) {
                voters();
            }
        }

        /** A leader that has lost its majority goes on writing for a while. The lane calls that "no working leader". */
        private boolean lostMajority(Leadership period, int epoch) {
            return period.stalled() && period.epoch() == epoch;
        }

        private Stream<Leadership> periodsThen() {
            return timeline.lanes().stream().filter(other -> other.detail().equals(lane.detail()))
                .flatMap(other -> other.items().stream().flatMap(item -> other.figure(item).stream()))
                .filter(LeaderFigure.class::isInstance).map(figure -> ((LeaderFigure) figure).period())
                .filter(period -> period.from() <= time && time <= period.until());
        }

        private void voters() {
            List<List<Integer>> candidates = answer.committed().candidates();
            if (answer.outside().equals(Optional.of(Outside.BEFORE))) {
                // Only the tables and the lanes reach into the records that just a diverged copy still has.
                return;
            }
            if (!(bar.fact() instanceof Fact.Voters drawn)) {
                expect("voters", !answer.certainty().isCommitted());
                return;
            }
            boolean isFirm = bar.status().equals(Optional.of(Status.PROVEN));
            expect("voters", isFirm ? candidates.equals(List.of(drawn.ids())) : candidates.contains(drawn.ids()));
            words("card", new ItemFacts(timeline, lane, bar).fields().stream()
                .map(field -> field.name() + " " + field.value()).collect(Collectors.joining("; ")));
            Search.of(timeline, lane.name()).stream().filter(result -> result.item().equals(Optional.of(bar)))
                .forEach(result -> words("search", result.text()));
        }

        /** No text names a high watermark that a stall kept the quorum from reaching. */
        private void words(String view, String text) {
            long highest = answer.stall().filter(Stall::isOngoing).map(Stall::highWatermark).orElse(Long.MAX_VALUE);
            expect(view, HIGH_WATERMARKS.matcher(text).results()
                .allMatch(named -> Long.parseLong(named.group(1).replace(",", "")) <= highest));
        }

        private void expect(String view, boolean holds) {
            compared.add(view);
            if (!holds) {
                contradictions.putIfAbsent(view + " " + bar.label() + " from " + Instant.ofEpochMilli(bar.timestampFrom()),
                    "at " + Instant.ofEpochMilli(time) + ", " + AnswerWords.withReason(answer) + " with " + answer.leader());
            }
        }
    }
}
