package kraftaudit.audit.verdict.table;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kraftaudit.audit.facts.voters.FateWords;
import kraftaudit.audit.facts.voters.Standing;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.rules.Family;
import kraftaudit.audit.verdict.table.QuorumRow.Facts;
import kraftaudit.replay.Branch;
import kraftaudit.replay.Status;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.watermark.Rivalry;
import kraftaudit.replay.quorum.watermark.VoterAnswer;

/** Turns a table into lines: each row with what changed in it, the other changes in their place, then the other branches. */
public final class QuorumLines {
    private static final long NOTICEABLE_MS = 20_000;

    private final QuorumTable table;
    private final AskedFor asked;
    /** The changes that can begin a row, by the high watermark at which they take effect. */
    private final Map<Long, List<QuorumChange>> recorded;
    private final List<QuorumChange> lostByTextLogs;
    /** What is in force at the first and at the last high watermark of each row. The main branch comes first. */
    private final Map<Long, List<Facts>> atBounds = new HashMap<>();

    private QuorumLines(QuorumTable table, AskedFor asked) {
        this.table = table;
        this.asked = asked;
        recorded = table.voterChanges().stream().filter(change -> !change.isOnlyLogged())
            .collect(Collectors.groupingBy(change -> change.offset().orElseThrow() + 1));
        lostByTextLogs = table.voterChanges().stream().filter(change -> change.isOnlyLogged()
            && change.isLost()).toList();
        for (QuorumRow row : table.allRows()) {
            row.facts().ifPresent(facts -> LongStream.of(row.first().orElseThrow(), row.last().orElseThrow())
                .forEach(bound -> atBounds.computeIfAbsent(bound, first -> new ArrayList<>()).add(facts)));
        }
    }

    /** Every high watermark is in a line, and each new metadata.version begins one. */
    public static List<QuorumLine> all(QuorumTable table) {
        return ofParts(table, part -> JoinedRows.byLevel(part.allRows()));
    }

    /** A line begins only where the voters or the cluster id check change. Its level is the last one in it. */
    public static List<QuorumLine> ofVoters(QuorumTable table) {
        return ofParts(table, JoinedRows::byVoters);
    }

    /** The history behind the compliance check: the same lines, and one for each new metadata.version. */
    public static List<QuorumLine> ofHistory(QuorumTable table) {
        return ofParts(table, JoinedRows::byVotersAndLevel);
    }

    private static List<QuorumLine> ofParts(QuorumTable table, Function<QuorumTable, List<QuorumRow>> rows) {
        return BreakLines.addedTo(table, table.parts().stream()
            .flatMap(part -> new QuorumLines(part, AskedFor.ALL).withOtherChanges(rows.apply(part)).stream()).toList());
    }

    /** The lines of one moment. */
    public static List<QuorumLine> at(QuorumTable table, AskedFor asked) {
        return JoinedRows.byLevel(table.allRows()).stream().filter(asked::includes).map(new QuorumLines(table, asked)::line)
            .toList();
    }

    private List<QuorumLine> withOtherChanges(List<QuorumRow> rows) {
        List<QuorumLine> ofRows = rows.stream().filter(row -> !isLostByTextLogs(row)).map(this::line).toList();
        Map<QuorumChange, Integer> places = new IdentityHashMap<>();
        table.voterChanges().forEach(change -> places.put(change, places.size()));
        Set<Integer> shown = ofRows.stream().flatMap(line -> line.cause().stream()).map(places::get).collect(Collectors.toSet());
        Deque<QuorumChange> others = table.voterChanges().stream().filter(change -> !shown.contains(places.get(change)))
            .collect(Collectors.toCollection(ArrayDeque::new));
        List<QuorumLine> lines = new ArrayList<>();
        for (QuorumLine line : ofRows) {
            while (!others.isEmpty() && line.cause().map(cause -> places.get(others.peek()) < places.get(cause))
                .orElseGet(() -> isBefore(others.peek(), line.row().orElseThrow()))) {
                lines.add(line(others.poll()));
            }
            lines.add(line);
        }
        others.forEach(change -> lines.add(line(change)));
        return lines;
    }

    /** The metadata log leaves such a record undecided. Its line as a lost change says more. */
    private boolean isLostByTextLogs(QuorumRow row) {
        return row.facts().flatMap(facts -> facts.voters().span().record()).filter(record -> lostByTextLogs.stream().anyMatch(
            lost -> lost.offset().orElseThrow() == record.offset() && lost.epoch().equals(OptionalInt.of(record.epoch()))))
            .isPresent();
    }

    private static boolean isBefore(QuorumChange change, QuorumRow row) {
        if (change.timestamp().isPresent()) {
            return change.timestamp().getAsLong() < row.from();
        }
        return change.offset().orElse(Long.MAX_VALUE) < row.first().orElse(-1) || row.place() == QuorumRow.Place.AFTER_LOG;
    }

    private QuorumLine line(QuorumRow row) {
        Standing standing = asked.standing(row);
        if (row.facts().isEmpty() && table.formatted().isPresent()) {
            String voters = table.formattedVoters().map(answer -> QuorumWords.voters(answer.span())).orElse("");
            return new QuorumLine(row.from(), Optional.of(row), Optional.empty(), voters, QuorumWords.NOT_RUN_YET,
                Standing.AS_FORMATTED, Standing.AS_FORMATTED.word(), "", ClusterIdWords.result(table));
        } else if (row.facts().isEmpty()) {
            Optional<VoterAnswer> unchanged = table.votersWithoutRecords(row);
            boolean isBetweenLogs = row.from() >= 0 && row.until() >= 0 && table.cluster().analysis().generations().size() > 1;
            String missing = QuorumWords.missing(isBetweenLogs ? QuorumRow.Place.GAP : row.place());
            return new QuorumLine(row.from(), Optional.of(row), Optional.empty(),
                unchanged.map(answer -> QuorumWords.voters(answer.span())).orElse(""),
                missing + (unchanged.isPresent() ? ", but the voters cannot have changed" : ""),
                standing, standing.word(), "", "");
        }
        Facts facts = row.facts().get();
        long first = row.first().orElseThrow();
        Optional<QuorumChange> cause = recorded.getOrDefault(first, List.of()).stream().filter(change ->
            change.epoch().isEmpty() || change.epoch().equals(epochBelow(facts.voters(), first))).findFirst();
        boolean isChanging = standing == Standing.COMMITTED && table.period().lastTime().stream()
            .anyMatch(end -> row.settled() > end);
        standing = isChanging ? Standing.CHANGING : standing;
        // Voters that never took effect are dated by their record.
        long from = standing == Standing.COMMITTED || cause.isEmpty() && !isChanging ? row.settled()
            : cause.map(QuorumChange::timestamp).orElse(OptionalLong.empty()).orElse(row.from());
        String outcome = standing.word();
        if (standing == Standing.FAILS) {
            outcome += " " + English.list(Stream.of(Family.E, Family.V).flatMap(one -> row.brokenRules(one).stream()).toList());
        } else if (standing == Standing.NOT_EXAMINED) {
            outcome += " then";
        } else if (standing == Standing.UNDECIDED && cause.isEmpty() && facts.nodesAreKnown()) {
            outcome = "same voters, not known to be final";
        } else if (standing == Standing.COMMITTED && cause.isPresent()) {
            outcome += writtenEarlier(cause.get(), from);
        }
        boolean unproven = atBound(first, facts.voters().branch()).orElseThrow().voters().below() != Status.PROVEN;
        if (unproven && (standing == Standing.FAILS || standing == Standing.SPLIT)) {
            outcome += " (commit unknown)";
        }
        return new QuorumLine(from, Optional.of(row), cause, QuorumWords.voters(facts.voters().span()),
            String.join("; ", news(row, cause)), standing, outcome, facts.levelName(), QuorumWords.check(row));
    }

    /** When a change was written, if it stalled or that was long before it is known to have taken effect. */
    private String writtenEarlier(QuorumChange change, long settled) {
        long written = change.timestamp().orElse(settled);
        boolean hadStalled = table.stallOf(change).isPresent();
        if (!hadStalled && settled - written < NOTICEABLE_MS) {
            return "";
        }
        return (hadStalled ? " (after stalling since " : " (written at ")
            + Times.second(written, settled) + ")";
    }

    private QuorumLine line(QuorumChange change) {
        long written = change.timestamp().orElse(-1);
        if (table.outlastsPeriod(change)) {
            Standing then = table.stallOf(change).isPresent() ? Standing.STALLED : Standing.UNDECIDED;
            return new QuorumLine(written, Optional.empty(), Optional.of(change), "", FateWords.summary(change), then,
                then.word() + "; committed after the period", "", "");
        }
        Standing standing = QuorumWords.standing(change);
        return new QuorumLine(written, Optional.empty(), Optional.of(change),
            standing == Standing.COMMITTED ? English.list(change.after()) : "", FateWords.summary(change), standing,
            QuorumWords.outcome(change), "", "");
    }

    /** The record can be in the log of another branch only. */
    private static OptionalInt epochBelow(VoterAnswer answer, long highWatermark) {
        return answer.span().record().filter(record -> record.offset() == highWatermark - 1)
            .map(record -> OptionalInt.of(record.epoch())).orElseGet(() -> answer.branch().held().epochAt(highWatermark - 1));
    }

    private Optional<Facts> atBound(long highWatermark, Branch branch) {
        return atBounds.getOrDefault(highWatermark, List.of()).stream()
            .filter(facts -> facts.voters().branch().isMain() || facts.voters().branch() == branch).reduce((main, own) -> own);
    }

    /** What changes at the first high watermark of a row. */
    private List<String> news(QuorumRow row, Optional<QuorumChange> cause) {
        long highWatermark = row.first().orElseThrow();
        Branch branch = row.facts().orElseThrow().voters().branch();
        Facts now = atBound(highWatermark, branch).orElseThrow();
        Optional<Facts> before = atBound(highWatermark - 1, branch);
        VoterAnswer voters = now.voters();
        List<String> news = new ArrayList<>();
        if (voters.rivalry() == Rivalry.SPLIT || !branch.isMain()) {
            boolean named = before.map(Facts::voters)
                .filter(earlier -> earlier.branch() == branch && earlier.disputed() == voters.disputed()).isPresent();
            news.add(named ? "on " + English.and(branch.holders()) : QuorumWords.whose(table.cluster().cluster(), branch));
        }
        if (voters.rivalry() == Rivalry.LATER_LOG && before.filter(earlier -> !earlier.voters().disputed()).isPresent()) {
            news.add("the earlier log differs from here on");
        }
        if (before.filter(earlier -> earlier.voters().actedOn().equals(voters.actedOn())).isEmpty()) {
            QuorumWords.actedOn(voters).ifPresent(news::add);
        }
        cause.map(FateWords::summary).ifPresent(news::add);
        if (voters.ids().isEmpty() && !voters.span().why().isEmpty()) {
            news.add(voters.span().why());
        } else if (!voters.bootstrap() && before.map(earlier -> earlier.voters().bootstrap()).orElse(highWatermark == 0)) {
            news.add(voters.ids().filter(ids -> ids.size() == 1).isPresent() ? "first voter" : "first voters");
        }
        if (now.level().isPresent() && before.filter(earlier -> !earlier.level().equals(now.level())).isPresent()) {
            news.add("metadata.version " + now.levelName());
        }
        if (now.clusterId().isPresent() && before.filter(earlier -> !earlier.clusterId().equals(now.clusterId())).isPresent()) {
            news.add("cluster id recorded");
        }
        if (news.isEmpty() && voters.below() == Status.UNPROVEN
            && before.filter(earlier -> earlier.voters().below() == Status.PROVEN).isPresent()) {
            news.add("no change");
        }
        return news;
    }
}
