package kraftaudit.audit.views.logs;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.trouble.LogTrouble;
import kraftaudit.audit.facts.trouble.LogWords;
import kraftaudit.audit.facts.trouble.Stories;
import kraftaudit.audit.facts.trouble.Symptoms;
import kraftaudit.audit.facts.trouble.Tale;
import kraftaudit.audit.facts.trouble.UnreadLog;
import kraftaudit.audit.facts.words.AbsenceWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.rules.nodefacts.NodeFacts;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.CutStarts;
import kraftaudit.replay.account.nodes.Meaning;
import kraftaudit.replay.account.nodes.Missing;
import kraftaudit.replay.account.nodes.Unanswered;
import kraftaudit.replay.account.nodes.WrongAddress;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.textlog.KnownMessage;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.LogLevel;
import kraftaudit.replay.textlog.LogLine;
import kraftaudit.replay.textlog.NodeLog;
import kraftaudit.replay.textlog.Role;

/** The text of {@code logs}: the most urgent trouble, then the story of each node. */
public final class LogsText {
    private static final int MOST_TROUBLE = 4;
    private static final int MOST_ROWS = 20;

    private LogsText() {
    }

    /** @param pasted what {@code explain} finds in the same text, if that is only a few pasted lines */
    public static void write(Page page, ChosenLogs logs, boolean details, List<KnownMessage> pasted) {
        if (logs.trouble().isEmpty()) {
            Explanation.meanings(page, pasted);
            headline(page, logs);
        } else {
            headline(page, logs);
            Optional<KnownMessage> shown = logs.trouble().get(0).cause().flatMap(LogEvent::known);
            List<KnownMessage> more = pasted.stream()
                .filter(known -> !known.role().isFatal() && !shown.equals(Optional.of(known))).toList();
            if (!more.isEmpty()) {
                Explanation.meanings(page.blank(), more);
            }
        }
        List<String> unread = LogWords.unread(logs.files());
        if (!unread.isEmpty()) {
            page.line(0, 2, "Not examined: " + String.join("; ", unread) + ".");
        }
        if (logs.trouble().stream().noneMatch(LogTrouble::lasts)) {
            openQuestions(page, logs);
        }
        boolean severalClusters = logs.nodes().stream().flatMap(node -> node.log().clusterId().stream()).distinct().count() > 1;
        for (ChosenLogs.Node node : logs.nodes()) {
            node(page, node, details, logs, severalClusters);
        }
        page.blank();
        account(logs.files()).forEach(sentence -> page.line(0, 2, sentence));
    }

    private static void headline(Page page, ChosenLogs logs) {
        if (logs.trouble().isEmpty()) {
            long errors = logs.nodes().stream().flatMap(node -> node.rows().stream()).flatMap(row -> row.event().stream())
                .filter(event -> event.role().compareTo(Role.TROUBLE) >= 0).map(LogEvent::kind).distinct().count();
            if (logs.nodes().isEmpty() && logs.files().stream().allMatch(TextLogs.FileRead::hasMuchUnread)) {
                page.line(0, 0, "These files look like text logs, but their form was not understood.");
                return;
            }
            if (logs.files().stream().allMatch(file -> file.lines() == 0 && file.failure().isPresent())) {
                page.line(0, 0, "These files look like text logs, but they could not be read.");
                return;
            }
            String part = LogWords.unread(logs.files()).isEmpty() ? "" : "what could be read of ";
            page.line(0, 0, "No fatal error or failed start in " + (logs.filtered() ? "the chosen part of " : part)
                + "these logs." + (errors == 0 ? "" : " Their warnings and other errors are listed below."));
            return;
        }
        LogTrouble first = logs.trouble().get(0);
        Tale story = Stories.presentFirst(first);
        page.line(0, 0, story.summary());
        story.rest().ifPresent(rest -> page.line(2, 2, rest));
        first.cause().ifPresent(cause -> {
            page.line(2, 9, "Where  " + cause.line());
            LogWords.exceptionBeyond(story.sentences(), cause).ifPresent(words -> page.line(2, 9, "Trace  " + words));
            LogWords.meaning(cause).filter(any -> !lacksTrace(cause)).ifPresent(means -> page.line(2, 9, "Means  " + means));
            NodeFacts.complaintsBeforeGivingUp(first.node(), cause).forEach(words -> page.line(2, 9, "Before " + words));
        });
        advice(first).ifPresent(advice -> page.line(2, 9, "Do     " + advice));
        Map<Boolean, List<LogTrouble>> bySymptom = logs.trouble().stream().skip(1)
            .collect(Collectors.partitioningBy(Symptoms.of(logs.trouble())::include));
        List<LogTrouble> others = bySymptom.get(false);
        if (!others.isEmpty()) {
            page.heading("Also");
            others.stream().limit(MOST_TROUBLE).forEach(other -> page.line(2, 4, Stories.withRestart(other).sentences()
                + (other.mayBeForged() && other.severity() != Severity.NOTE ? " A client could have forged this." : "")));
        }
        if (others.size() > MOST_TROUBLE) {
            page.line(2, 4, "See each node's events below for " + English.count(others.size() - MOST_TROUBLE, "more problem")
                + ".");
        }
        List<Integer> affected = bySymptom.get(true).stream().flatMap(symptom -> symptom.node().nodeId().stream().boxed())
            .distinct().sorted().toList();
        if (!affected.isEmpty()) {
            page.blank().line(0, 2, "The repeated errors of " + Names.nodes("node", affected) + " below are to be expected "
                + "while a node is missing.");
        }
    }

    /** What a screen without lasting trouble does not cover. */
    private static void openQuestions(Page page, ChosenLogs logs) {
        notBack(logs).forEach(sentence -> page.line(0, 2, sentence));
        if (logs.nodes().stream().anyMatch(node -> node.log().nodeId().isPresent())) {
            page.blank().line(0, 2, "Text logs alone do not show whether the cluster is healthy now. To find out, run "
                + "`kraft-audit audit` on archives from `kraft-audit collect`.");
        }
    }

    private static String advice(Missing missing, String node) {
        return switch (missing) {
            case Missing.Fenced fenced when fenced.complains() -> "Check the network between " + node + " and the controllers.";
            case CutStarts _ -> AbsenceWords.GIVE_TIME;
            case WrongAddress _ -> Stories.CORRECT_ADDRESS + " Then restart " + node + ".";
            case Missing.Explained known -> AbsenceWords.advice(known.absence())
                + (known.absence().lasts() ? " Before you start any node, run `kraft-audit audit`." : "");
            case Missing.Fenced _, Missing.ShutDown _, Missing.FormerLeader _, Unanswered _ -> "Check whether Kafka is running"
                + " on " + node + ", and whether the other nodes can connect to it. "
                + "Before you start it, run `kraft-audit audit` on copies of the log directories.";
        };
    }

    private static Optional<String> advice(LogTrouble trouble) {
        if (trouble.missing().isPresent()) {
            Optional<String> specific = trouble.node().current().filter(any -> trouble.blame().kind() == CauseKind.CUT_OFF)
                .stream().flatMap(process -> process.reported().stream()).filter(Meaning.Trait.ABOUT_PEER::isIn)
                .max(Comparator.comparingLong(LogEvent::count)).flatMap(LogWords::adviceFor);
            return specific.or(() -> Optional.of(advice(trouble.missing().get(), LogWords.node(trouble.node()))));
        }
        if (trouble.kind() == LogTrouble.Kind.VANISHED) {
            return Optional.of(AbsenceWords.advice(trouble.blame().kind()));
        }
        if (trouble.kind() == LogTrouble.Kind.FORMATTED) {
            return Optional.of("Unless you wanted a new cluster, keep log.dirs on a disk that outlasts the container or the "
                + "machine, and format it only before the first start.");
        }
        if (trouble.lostTemporaryDirectory()) {
            return Optional.of("The node last ran with its data below /tmp, which the system can empty. Set log.dirs to a "
                + "permanent directory, and move the data there while Kafka is stopped.");
        }
        if (trouble.mayBeForged() && !trouble.isOvercome()) {
            return Optional.of(LogWords.MAY_BE_FORGED);
        }
        if (trouble.cause().filter(LogsText::lacksTrace).isPresent()) {
            return Optional.of("That entry has no stack trace. Give the whole server.log or the console output, "
                + "which have the cause.");
        }
        if (trouble.isOvercome()) {
            return trouble.cause().flatMap(LogEvent::known).map(known -> "If it happens again: " + known.advice());
        }
        return trouble.cause().map(cause -> cause.known().filter(entry -> !entry.means().isEmpty()).map(KnownMessage::advice)
            .orElse(LogWords.READ_THE_ENTRY));
    }

    private static boolean lacksTrace(LogEvent cause) {
        return cause.kind().equals("START_FAILED") && cause.exception().isEmpty();
    }

    /** A recent shutdown does not count as trouble, but the screen still has to say that a node is missing. */
    private static List<String> notBack(ChosenLogs logs) {
        List<NodeLog> all = logs.nodes().stream().map(ChosenLogs.Node::log)
            .filter(log -> log.nodeId().isPresent() && log.last().utc().isPresent()).toList();
        boolean othersRun = all.stream().flatMap(log -> log.current().stream()).anyMatch(Missing::serves);
        return all.stream().filter(log -> othersRun && !logs.filtered()).flatMap(log -> log.current()
            .filter(process -> !Missing.serves(process)).map(process -> "The log of " + LogWords.node(log) + " ends "
                + (process.ending().isPresent() ? "with a shutdown" : "during a start") + ", at "
                + LogWords.time(process.last()) + ".").stream()).toList();
    }

    private static void node(Page page, ChosenLogs.Node node, boolean details, ChosenLogs logs, boolean withCluster) {
        boolean filtered = logs.filtered();
        NodeLog log = node.log();
        String folder = commonFolder(log.files());
        List<String> facts = new ArrayList<>();
        log.clusterId().filter(id -> withCluster).ifPresent(id -> facts.add("cluster " + id));
        log.release().ifPresent(release -> facts.add("Kafka " + release));
        if (log.nodeId().isEmpty() || !folder.isEmpty()) {
            facts.add("in " + (log.files().size() == 1 || folder.isEmpty() ? log.files().get(0) : folder));
        }
        if (log.last().isKnown()) {
            facts.add(LogWords.zone(log));
        }
        page.blank().line(Page.Mark.HEAD, log.nodeId().isPresent() ? LogWords.node(log) : "no node id", 0, 2,
            facts.isEmpty() ? "" : "  " + String.join(", ", facts));
        log.settings().filter(any -> details && !filtered).ifPresent(settings -> page.line(2, 4, "settings in force: "
            + settings.values().entrySet().stream().filter(setting -> !setting.getValue().isEmpty())
                .map(setting -> setting.getKey() + "=" + setting.getValue()).collect(Collectors.joining(", "))));
        List<LogRow> rows = details ? node.rows() : FoldedRows.of(node.rows(), filtered);
        List<LogRow> shown = details ? rows : FoldedRows.mostImportant(rows, MOST_ROWS);
        shown.forEach(row -> row(page, row, folder));
        if (!filtered) {
            log.current().filter(process -> process.ending().isEmpty() && process.last().isKnown()).ifPresent(process ->
                row(page, LogWords.time(process.last()), LogLevel.INFO, isOutlivedInFile(log, logs)
                    ? "last line of this node, without a shutdown" : "the log ends here, without a shutdown"));
            log.continuedIn().ifPresent(later -> page.line(2, 4, "the log continues under another cluster id"));
        }
        if (shown.size() < rows.size()) {
            page.line(2, 4, English.count(rows.size() - shown.size(), "older or less important row")
                + " left out; --details shows all");
        }
        long unknown = node.rows().stream().filter(row -> row.detail() && row.kind().equals(LogEvent.UNRECOGNIZED))
            .mapToLong(LogRow::count).sum();
        if (!details && !filtered && unknown > 0) {
            page.line(2, 4, "--details also lists " + English.count(unknown, "warning") + " that kraft-audit does not recognise");
        }
    }

    /** Nodes on one machine can share a file. */
    private static boolean isOutlivedInFile(NodeLog log, ChosenLogs logs) {
        return logs.nodes().stream().map(ChosenLogs.Node::log)
            .anyMatch(other -> !Collections.disjoint(other.files(), log.files()) && other.last().compareTo(log.last()) > 0);
    }

    private static void row(Page page, LogRow row, String folder) {
        String repeats = row.count() == 1 ? "" : " (" + LogWords.times(row.count())
            + (row.last().isKnown() ? " until " + LogWords.time(row.last(), row.first()) : "") + ")";
        boolean cited = row.process().isEmpty() || row.level() != LogLevel.INFO;
        LogLine line = new LogLine(row.line().file().substring(folder.length()), row.line().number());
        row(page, row.first().isKnown() ? LogWords.time(row.first()) : "no time", row.level(),
            row.summary() + repeats + (cited ? "  " + line : ""));
    }

    private static void row(Page page, String time, LogLevel level, String words) {
        String label = level.compareTo(LogLevel.WARN) >= 0 ? level.name() : "";
        String head = String.format(Locale.ROOT, "%s  %-5s  ", time, label);
        page.line(level == LogLevel.FATAL ? Page.Mark.BAD : Page.Mark.NONE, head, 2, 2 + head.length(), words);
    }

    private static String commonFolder(List<String> files) {
        String folder = files.get(0).substring(0, files.get(0).lastIndexOf('/') + 1);
        return files.stream().allMatch(file -> file.startsWith(folder)) ? folder : "";
    }

    /** What was read, and what could not be. */
    public static List<String> account(List<TextLogs.FileRead> files) {
        List<String> sentences = new ArrayList<>();
        long notUnderstood = sum(files, TextLogs.FileRead::notUnderstood);
        long lines = sum(files, TextLogs.FileRead::lines);
        String read = String.format(Locale.ROOT, "Read %,d %s in %s", lines, lines == 1 ? "line" : "lines",
            English.count(files.size(), "file"));
        String missed = String.format(Locale.ROOT, "; %,d %s not understood", notUnderstood,
            notUnderstood == 1 ? "was" : "of them were");
        sentences.add(read + (notUnderstood == 0 ? "" : missed) + ".");
        sentences.addAll(gaps(files));
        return sentences;
    }

    /** Sentences about files of which a part is missing from the answer. */
    public static List<String> gaps(List<TextLogs.FileRead> files) {
        List<String> sentences = new ArrayList<>();
        for (TextLogs.FileRead file : files) {
            String where = file.lines() == 0 ? "" : " after line " + file.lines();
            file.failure().ifPresent(failure -> sentences.add(file.name() + " could not be read" + where + ": " + failure + "."
                + (file.lines() == 0 ? "" : " " + UnreadLog.copyAgain(file.name()))));
            if (UnreadLog.lacksOnlyRecord(file)) {
                sentences.add("A kill or a voter change may not show, because " + new UnreadLog(file).problem() + ". "
                    + UnreadLog.copyAgain(file.name()));
            } else if (file.hasMuchUnread()) {
                sentences.add((file.notUnderstood() * 10 > file.lines() ? "Much" : "Part") + " of " + file.name() + " is in no "
                    + "known layout of Kafka's logs. Give server.log itself, or export the lines whole, each with Kafka's own "
                    + "time and level.");
            }
            if (file.overLimit() > 0) {
                sentences.add(String.format(Locale.ROOT, "%s has too many different entries: %,d were only counted by kind, or "
                    + "left out. Give fewer files at a time to see more.", file.name(), file.overLimit()));
            }
        }
        sentences.addAll(LogWords.quietLoggers(files));
        return sentences;
    }

    private static long sum(List<TextLogs.FileRead> files, ToLongFunction<TextLogs.FileRead> count) {
        return files.stream().mapToLong(count).sum();
    }
}
