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
import kraftaudit.audit.quorum.QuorumRow.Facts;
import kraftaudit.audit.words.Names;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;

/** Turns a table into lines: each row with what changed in it, and the changes of other branches in their place. */
public final class QuorumLines {
    private final QuorumTable table;
    private final CaptureHistory cluster;
    private final List<Transition> onMain;

    private QuorumLines(QuorumTable table) {
        this.table = table;
        cluster = table.cluster().cluster();
        onMain = cluster.main().stream().flatMap(main -> Transitions.of(cluster, main).stream())
            .filter(change -> change.change() instanceof Transition.Voters).toList();
    }

    /** A line for every row. */
    public static List<QuorumLine> all(QuorumTable table) {
        return new QuorumLines(table).lines(table.rows());
    }

    /** Rows that differ only in their metadata.version are one line, which has no level. */
    public static List<QuorumLine> ofVoters(QuorumTable table) {
        List<QuorumRow> rows = new ArrayList<>();
        for (QuorumRow row : table.rows()) {
            int end = rows.size() - 1;
            if (end >= 0 && differOnlyInLevel(rows.get(end), row)) {
                QuorumRow first = rows.remove(end);
                Facts facts = first.facts().orElseThrow();
                rows.add(new QuorumRow(first.from(), row.until(), first.first(), row.last(), first.place(), Optional.of(new Facts(
                    facts.voters(), Optional.empty(), Optional.empty(), facts.clusterId(), facts.check(), facts.disputed())),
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
            && one.facts().get().check() == next.facts().get().check()
            && one.facts().get().disputed() == next.facts().get().disputed();
    }

    private List<QuorumLine> lines(List<QuorumRow> rows) {
        List<Transition> aside = new ArrayList<>(table.aside());
        aside.sort(Comparator.comparingLong(Transition::offset));
        List<QuorumLine> lines = new ArrayList<>();
        for (QuorumRow row : rows) {
            long first = row.first().orElse(row.place() == QuorumRow.Place.AFTER_LOG ? Long.MAX_VALUE : -1);
            while (!aside.isEmpty() && aside.get(0).offset() < first) {
                lines.add(line(aside.remove(0)));
            }
            lines.add(line(row));
        }
        aside.forEach(change -> lines.add(line(change)));
        return lines;
    }

    private QuorumLine line(QuorumRow row) {
        Optional<Facts> facts = row.facts();
        return new QuorumLine(row.from(), Optional.of(row), Optional.empty(),
            facts.map(known -> QuorumWords.voters(known.voters())).orElse(""),
            facts.isEmpty() ? QuorumWords.missing(row.place()) : String.join("; ", news(row.first().orElseThrow(), row.from())),
            QuorumWords.proof(row), facts.map(QuorumWords::level).orElse(""), facts.isEmpty() ? "" : QuorumWords.check(row));
    }

    private Optional<Facts> factsAt(long highWatermark) {
        return table.rows().stream().filter(row -> row.holds(highWatermark)).findFirst().flatMap(QuorumRow::facts);
    }

    /** What changes at a high watermark. */
    private List<String> news(long highWatermark, long time) {
        Facts now = factsAt(highWatermark).orElseThrow();
        Optional<Facts> before = factsAt(highWatermark - 1);
        List<String> news = new ArrayList<>();
        if (now.voters().from() == highWatermark) {
            onMain.stream().filter(change -> now.voters().record().filter(by -> by.offset() == change.offset()).isPresent())
                .findFirst().map(QuorumLines::words).filter(words -> !words.isEmpty()).ifPresent(news::add);
        }
        if (now.voters().voters().isEmpty() && !now.voters().why().isEmpty()) {
            news.add(now.voters().why());
        }
        if (now.level().isPresent() && before.filter(earlier -> !earlier.level().equals(now.level())).isPresent()) {
            news.add("metadata.version " + QuorumWords.level(now));
        }
        if (now.clusterId().isPresent() && before.filter(earlier -> !earlier.clusterId().equals(now.clusterId())).isPresent()) {
            news.add("cluster id recorded");
        }
        if (now.disputed() && before.filter(Facts::disputed).isEmpty()) {
            Split.all(cluster).forEach(split -> news.add(split.sidesWithTimes(cluster, time)));
        }
        return news;
    }

    private QuorumLine line(Transition change) {
        String what = words(change);
        String fate = change.status() == Status.LOST ? successor(change) + " without it"
            : "it is only on " + English.and(change.holders());
        String proof = change.status() == Status.PROVEN ? "SPLIT" : QuorumWords.status(change.status());
        return new QuorumLine(change.appended().timestamp(), Optional.empty(), Optional.of(change), "",
            (what.isEmpty() ? "a voters record" : what) + " at offset " + Names.number(change.offset()) + "; " + fate, proof, "",
            "");
    }

    private String successor(Transition lost) {
        return cluster.main().flatMap(main -> Leader.after(cluster, main, lost.appended().epoch()))
            .map(leader -> "controller " + leader.id() + " took over").orElse("the quorum went on");
    }

    /** Only a change that is proven is told as done. Empty for a record that repeats the voters. */
    private static String words(Transition change) {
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
        boolean done = change.status() == Status.PROVEN;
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
