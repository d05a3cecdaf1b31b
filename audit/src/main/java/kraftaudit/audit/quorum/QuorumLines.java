package kraftaudit.audit.quorum;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.English;
import kraftaudit.audit.answers.Leader;
import kraftaudit.audit.answers.Transition;
import kraftaudit.audit.answers.Transitions;
import kraftaudit.audit.answers.VoterDifference;
import kraftaudit.audit.quorum.rows.QuorumRow;
import kraftaudit.audit.quorum.rows.QuorumRow.Facts;
import kraftaudit.audit.watermarks.VoterAnswer;
import kraftaudit.audit.words.Names;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSource;

/** Turns a table into lines: each row with what changed in it, the lost changes in their place, then the other branches. */
public final class QuorumLines {
    private final QuorumTable table;
    private final CaptureHistory cluster;
    private final List<Transition> changes;

    private QuorumLines(QuorumTable table) {
        this.table = table;
        cluster = table.cluster().cluster();
        changes = cluster.branches().stream().flatMap(branch -> Transitions.of(cluster, branch).stream())
            .filter(change -> change.change() instanceof Transition.Voters).toList();
    }

    /** A line for every row. */
    public static List<QuorumLine> all(QuorumTable table) {
        return new QuorumLines(table).lines(table.allRows());
    }

    /** Rows that differ only in their metadata.version are one line, which has no level. */
    public static List<QuorumLine> ofVoters(QuorumTable table) {
        List<QuorumRow> rows = new ArrayList<>();
        for (QuorumRow row : table.allRows()) {
            int end = rows.size() - 1;
            if (end >= 0 && differOnlyInLevel(rows.get(end), row)) {
                QuorumRow first = rows.remove(end);
                Facts facts = first.facts().orElseThrow();
                rows.add(new QuorumRow(first.from(), row.until(), first.first(), row.last(), first.place(), Optional.of(new Facts(
                    facts.voters(), Optional.empty(), Optional.empty(), facts.clusterId(), facts.check(), facts.profile())),
                    first.brokenRules()));
            } else {
                rows.add(row);
            }
        }
        return new QuorumLines(table).lines(rows);
    }

    private static boolean differOnlyInLevel(QuorumRow one, QuorumRow next) {
        return one.facts().isPresent() && next.facts().isPresent() && one.brokenRules().equals(next.brokenRules())
            && one.facts().get().voters().equals(next.facts().get().voters())
            && one.facts().get().check() == next.facts().get().check();
    }

    private List<QuorumLine> lines(List<QuorumRow> rows) {
        List<Transition> aside = new ArrayList<>(table.lost());
        aside.sort(Comparator.comparingLong(Transition::offset));
        List<QuorumLine> lines = new ArrayList<>();
        for (QuorumRow row : rows) {
            while (!aside.isEmpty() && isBefore(aside.get(0), row)) {
                lines.add(line(aside.remove(0)));
            }
            lines.add(line(row));
        }
        aside.forEach(change -> lines.add(line(change)));
        return lines;
    }

    /** A later leader can write at lower offsets than a lost change had. */
    private static boolean isBefore(Transition lost, QuorumRow row) {
        long first = row.first().orElse(row.place() == QuorumRow.Place.AFTER_LOG ? Long.MAX_VALUE : -1);
        return lost.offset() < first || row.facts().stream()
            .anyMatch(facts -> facts.voters().branch().held().epochAt(first - 1).orElse(-1) > lost.appended().epoch());
    }

    private QuorumLine line(QuorumRow row) {
        Optional<Facts> facts = row.facts();
        return new QuorumLine(row.from(), Optional.of(row), Optional.empty(),
            facts.map(known -> QuorumWords.voters(known.voters().span())).orElse(""),
            facts.isEmpty() ? QuorumWords.missing(row.place()) : String.join("; ", news(row)),
            QuorumWords.proof(row), facts.map(Facts::levelName).orElse(""), facts.isEmpty() ? "" : QuorumWords.check(row));
    }

    /** What changes at the first high watermark of a row. */
    private List<String> news(QuorumRow row) {
        long highWatermark = row.first().orElseThrow();
        Facts now = row.facts().orElseThrow();
        VoterAnswer voters = now.voters();
        Optional<Facts> before = table.at(highWatermark - 1).stream().flatMap(earlier -> earlier.facts().stream())
            .filter(earlier -> earlier.voters().branch().isMain() || earlier.voters().branch() == voters.branch())
            .reduce((main, own) -> own);
        List<String> news = new ArrayList<>();
        if (voters.disputed() || !voters.branch().isMain()) {
            boolean named = before.map(Facts::voters).filter(earlier -> earlier.branch() == voters.branch())
                .filter(earlier -> earlier.disputed() == voters.disputed()).isPresent();
            news.add(named ? "on " + English.and(voters.branch().holders()) : QuorumWords.whose(cluster, voters.branch()));
        }
        if (before.filter(earlier -> earlier.voters().actedOn().equals(voters.actedOn())).isEmpty()) {
            QuorumWords.actedOn(voters).ifPresent(news::add);
        }
        if (voters.span().from() == highWatermark) {
            changes.stream().filter(change -> voters.span().record().filter(by -> by.offset() == change.offset()
                    && by.epoch() == change.appended().epoch() && by.offset() + 1 == highWatermark).isPresent())
                .findFirst().map(change -> words(change, voters.reached() == Status.PROVEN)).filter(words -> !words.isEmpty())
                .ifPresent(news::add);
        }
        if (voters.ids().isEmpty() && !voters.span().why().isEmpty()) {
            news.add(voters.span().why());
        } else if (voters.span().source() == VoterSource.STATIC) {
            before.flatMap(earlier -> earlier.voters().ids()).filter(ids -> !ids.equals(voters.ids().orElseThrow()))
                .ifPresent(ids -> news.add("controller.quorum.voters changed from " + English.list(ids)));
        }
        if (now.level().isPresent() && before.filter(earlier -> !earlier.level().equals(now.level())).isPresent()) {
            news.add("metadata.version " + now.levelName());
        }
        if (now.clusterId().isPresent() && before.filter(earlier -> !earlier.clusterId().equals(now.clusterId())).isPresent()) {
            news.add("cluster id recorded");
        }
        return news;
    }

    private QuorumLine line(Transition change) {
        String what = words(change, false);
        return new QuorumLine(change.appended().timestamp(), Optional.empty(), Optional.of(change), "",
            (what.isEmpty() ? "a voters record" : what) + " at offset " + Names.number(change.offset()) + "; " + successor(change)
                + " without it", "LOST", "", "");
    }

    private String successor(Transition lost) {
        return cluster.main().flatMap(main -> Leader.after(cluster, main, lost.appended().epoch()))
            .map(leader -> "controller " + leader.id() + " took over").orElse("the quorum went on");
    }

    /** Only a change that a high watermark passed is told as done. Empty for a record that repeats the voters. */
    private static String words(Transition change, boolean done) {
        if (change.change() instanceof Transition.KRaftVersion level) {
            return "kraft.version " + level.after();
        }
        Transition.Voters voters = (Transition.Voters) change.change();
        if (!voters.fixed().isEmpty()) {
            return "from a static to a dynamic quorum";
        }
        Optional<VoterDifference> changed = voters.difference().filter(difference -> !difference.isEmpty());
        if (changed.isEmpty()) {
            return voters.formatted() || voters.knownFirst() && voters.before().isEmpty() ? "first record of the voters" : "";
        }
        VoterDifference difference = changed.get();
        List<String> parts = new ArrayList<>();
        part(parts, done ? "added " : "adding ", difference.added().stream());
        part(parts, done ? "removed " : "removing ", difference.removed().stream());
        part(parts, "new disk for ", difference.replaced().stream().map(VoterDifference.Change::after));
        part(parts, "new address for ", difference.endpoints().stream().map(VoterDifference.Change::after));
        part(parts, "new kraft.version range for ", difference.ranges().stream().map(VoterDifference.Change::after));
        return String.join(", ", parts);
    }

    private static void part(List<String> parts, String what, Stream<Voter> voters) {
        List<Integer> ids = voters.map(Voter::id).toList();
        if (!ids.isEmpty()) {
            parts.add(what + QuorumWords.controllers(ids));
        }
    }
}
