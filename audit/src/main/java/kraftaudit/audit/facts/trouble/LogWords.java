package kraftaudit.audit.facts.trouble;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.account.nodes.Meaning;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.KnownMessage;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.LogLevel;
import kraftaudit.replay.textlog.LogTime;
import kraftaudit.replay.textlog.NodeLog;
import kraftaudit.replay.textlog.RootException;
import kraftaudit.replay.textlog.Startup;
import kraftaudit.replay.textlog.catalogue.Cleaner;

/** Clauses and sentences for what text logs say. */
public final class LogWords {
    private static final int MOST_FILES = 4;
    /** For trouble that {@link LogTrouble#mayBeForged}. */
    public static final String MAY_BE_FORGED = "Confirm this on the node before you act. The line follows text that a client "
        + "chose, so a client could have forged it.";
    /** The next step for an error that the catalogue does not know. */
    public static final String READ_THE_ENTRY = "Read that entry, with its stack trace and the lines before it.";
    private static final Pattern HOLE = Pattern.compile("\\{([a-z_]+)\\}");
    private static final DateTimeFormatter AS_WRITTEN = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);
    private static final int DATE = "2026-12-01 ".length();

    private LogWords() {
    }

    /** Such as {@code node 2}. A node whose lines have no id goes by its folder. */
    public static String node(NodeLog node) {
        if (node.nodeId().isPresent()) {
            return "node " + node.nodeId().getAsInt();
        }
        return node.files().stream().filter(file -> file.contains("/")).findFirst()
            .map(file -> "the node in " + file.substring(0, file.lastIndexOf('/'))).orElse("the node");
    }

    /** A time to the second. It has no zone if that is unknown. */
    public static String time(LogTime time) {
        if (!time.isKnown()) {
            return "an unknown time";
        }
        return time.utc().isPresent() ? Times.second(time.millis())
            : AS_WRITTEN.format(Instant.ofEpochMilli(time.written()).atOffset(ZoneOffset.UTC));
    }

    /** Without the date if it is that of a time that was just named. */
    public static String time(LogTime time, LogTime named) {
        String text = time(time);
        return time.isKnown() && text.regionMatches(0, time(named), 0, DATE) ? text.substring(DATE) : text;
    }

    static String at(LogTime time) {
        return time.isKnown() ? " at " + time(time) : "";
    }

    /** What an event says, such as {@code I/O error in /data: no space left on device}. */
    public static String event(LogEvent event) {
        Optional<String> reason = reason(event);
        if (event.message().isPresent()) {
            return message(event)
                + reason.filter(any -> !event.reason().equals(event.message())).map(words -> ": " + words).orElse("");
        }
        if (event.reason().isPresent()) {
            return reason.orElseThrow() + (event.logger().isEmpty() ? "" : ", in " + event.logger());
        }
        return "not recognised: " + unknown(event);
    }

    /** What the text of an entry says, without its exception. The catalogue has to know it. */
    static String message(LogEvent event) {
        return filled(event.message().orElseThrow(), event);
    }

    static String unknown(LogEvent event) {
        String where = event.logger().isEmpty() ? "" : " in " + event.logger();
        String what = event.exception().map(RootException::type)
            .orElse(event.level().compareTo(LogLevel.ERROR) >= 0 ? "an error" : "a warning");
        return what + where + event.exception().map(LogWords::message).orElse("");
    }

    /** The shortest clause that names the cause in an event: that of its exception if it is known. */
    public static String cause(LogEvent event) {
        boolean general = event.is("START_FAILED") && event.exception().isPresent();
        return event.reason().isPresent() || general ? reason(event).orElseThrow() : event(event);
    }

    /** The root exception of an event in Kafka's own words, unless some of those are hidden and the catalogue has others. */
    public static String deepest(LogEvent event) {
        Optional<String> message = event.exception().map(LogWords::firstSentence);
        boolean hasOwnWords = event.reason().filter(known -> !hasNoWords(known, event)).isPresent();
        if (message.isEmpty() || Cleaner.isPartlyHidden(event.exception().get().message()) && hasOwnWords) {
            return cause(event);
        }
        return event.exception().get().type() + (message.get().isEmpty() ? "" : ": " + message.get());
    }

    /** What the catalogue says that an entry means. A reason that the entry itself does not show is labelled. */
    public static Optional<String> meaning(LogEvent event) {
        String label = Meaning.of(event).is(Meaning.Trait.USUAL) ? "Usual reason, not confirmed here: " : "";
        return event.known().map(KnownMessage::means).filter(text -> !text.isEmpty()).map(label::concat);
    }

    /** What an entry says, also if the catalogue does not know it. */
    public static String complaint(LogEvent event) {
        return event.known().isPresent() ? event(event) : event.field(Field.TEXT).map(LogWords::withoutFullStop)
            .orElseGet(() -> unknown(event));
    }

    private static String firstSentence(RootException root) {
        return withoutFullStop(root.message().split("\\. (?=[A-Z])", 2)[0]);
    }

    /** Whether {@link #cause} is the name and the message of an exception. */
    static boolean isToldByException(LogEvent event) {
        return event.exception().isPresent()
            && event.reason().map(known -> hasNoWords(known, event)).orElse(event.is("START_FAILED"));
    }

    private static boolean hasNoWords(KnownMessage reason, LogEvent event) {
        return reason.says().isEmpty() || event.is("OUT_OF_MEMORY");
    }

    static Optional<String> reason(LogEvent event) {
        Optional<String> exception = event.exception().map(root -> root.type() + message(root));
        if (event.reason().isEmpty()) {
            return exception;
        }
        KnownMessage known = event.reason().get();
        if (hasNoWords(known, event)) {
            return exception.or(() -> Optional.of(known.id()));
        }
        return Optional.of(filled(known, event));
    }

    private static String message(RootException root) {
        return root.message().isEmpty() ? "" : ": " + withoutFullStop(root.message());
    }

    private static String withoutFullStop(String text) {
        return text.endsWith(".") && !text.endsWith("...") ? text.substring(0, text.length() - 1) : text;
    }

    private static String filled(KnownMessage known, LogEvent event) {
        // Kafka gives negative ids to the addresses from which it bootstraps.
        boolean bootstrap = event.field(Field.NODE).isPresent() && event.peer().isEmpty();
        String says = bootstrap ? known.says().replace("node {node}", "a bootstrap server") : known.says();
        if (event.field(Field.NUMBER).equals(Optional.of("1"))) {
            says = says.replace("{number} offsets", "{number} offset");
        }
        if (known.id().equals("WRONG_CLUSTER_ID") && event.field(Field.EXPECTED).isPresent()) {
            says = "it expected the cluster id {expected}, but its log directory has {cluster}";
        }
        return HOLE.matcher(says).replaceAll(
            hole -> Matcher.quoteReplacement(value(event, Field.valueOf(hole.group(1).toUpperCase(Locale.ROOT)))));
    }

    static String value(LogEvent event, Field field) {
        String value = event.field(field).map(text -> field == Field.TEXT ? withoutFullStop(text) : text).orElse("(various)");
        // Kafka says this before it says why, and our own sentence has said it already.
        value = value.replace("Authentication failed during authentication due to ", "");
        // Java prints an address without a host name as /10.0.0.1.
        return field == Field.ADDRESS && value.startsWith("/") ? value.substring(1) : value;
    }

    /** How a process ended, such as {@code halted: no space left on device}. */
    public static String ending(Ending ending) {
        String signal = ending.stated().flatMap(event -> event.field(Field.NAME)).map(name -> " by " + name).orElse("");
        return switch (ending.kind()) {
            case STOPPED -> signal.isEmpty() ? "shut down" : "stopped" + signal;
            case SHUTDOWN_UNFINISHED -> "was asked to stop" + signal + ", but its log ends before the shutdown had finished";
            case VANISHED -> "last line of this process; the logs do not say why it ended";
            case NOT_SHOWN -> "last line of this process; the lines about its end can be missing";
            case FAILED_START -> "failed to start: " + why(ending);
            case HALTED -> "halted: " + why(ending);
        };
    }

    /** How and when a process ended, if a line states it. */
    static String endingAt(Ending ending) {
        return switch (ending.kind()) {
            case FAILED_START -> "failed to start" + at(ending.at()) + ": " + why(ending);
            case HALTED -> "halted" + at(ending.at()) + ": " + why(ending);
            case VANISHED -> "ended without a shutdown or an error, after its last line" + at(ending.at());
            case NOT_SHOWN -> "ended after its last line" + at(ending.at());
            case STOPPED, SHUTDOWN_UNFINISHED -> "received "
                + ending.stated().flatMap(signal -> signal.field(Field.NAME)).orElse("a signal")
                + at(ending.stated().orElseThrow().first());
        };
    }

    /** The stated cause of a failure, with what the process had logged before. */
    public static String why(Ending ending) {
        LogEvent stated = ending.stated().orElseThrow();
        if (ending.before().isEmpty()) {
            return withType(stated);
        }
        LogEvent before = ending.before().get();
        return isOfLogDirectory(before) ? withType(before) + ", so " + cause(stated)
            : cause(stated) + "; before that: " + cause(before);
    }

    private static String withType(LogEvent event) {
        String cause = cause(event);
        return cause + event.exception().map(RootException::type).filter(type -> !cause.contains(type))
            .map(type -> " (" + type + ")").orElse("");
    }

    /**
     * The root exception of an event, if a sentence about the event leaves out its message or where it was thrown. Only the first
     * sentence of the message is given, because Kafka often goes on to suggest deleting files.
     */
    public static Optional<String> exceptionBeyond(String sentence, LogEvent event) {
        if (event.exception().isEmpty()) {
            return Optional.empty();
        }
        RootException root = event.exception().get();
        String message = firstSentence(root);
        String where = root.type() + (root.thrownIn().isEmpty() ? "" : " in " + root.thrownIn());
        if (!sentence.toLowerCase(Locale.ROOT).contains(message.toLowerCase(Locale.ROOT))) {
            return Optional.of(where + ": " + message);
        }
        return Optional.of(where).filter(any -> event.reason().isEmpty() && !root.thrownIn().isEmpty());
    }

    static boolean isOfLogDirectory(LogEvent event) {
        return event.is("LOG_DIR_ERROR") && event.reason().isPresent();
    }

    public static String times(long count) {
        if (count == 1) {
            return "once";
        }
        return count == 2 ? "twice" : String.format(Locale.ROOT, "%,d times", count);
    }

    /** What is known about a node's time zone. */
    public static String zone(NodeLog node) {
        List<String> offsets = node.offsets().stream()
            .map(offset -> offset.getTotalSeconds() == 0 ? "UTC" : "UTC" + offset).toList();
        String zone = "log times are " + String.join(", then ", offsets);
        return switch (offsets.isEmpty() ? NodeLog.ZoneSource.UNKNOWN : node.zoneSource()) {
            case LINES -> zone;
            case START_LINES -> zone + " (from its start lines)";
            case GC_LOG -> zone + " (from its GC log)";
            case METADATA_LOG -> zone + " (from the times in the metadata log)";
            case OPTION -> zone + " (from --log-zone)";
            case UNKNOWN -> "time zone unknown, so times are as written (set it with --log-zone)";
        };
    }

    /** What to do about failed calls, if their exception says more than that the other node was not reached. */
    public static Optional<String> adviceFor(LogEvent calls) {
        Optional<String> host = calls.field(Field.ADDRESS).map(address -> address.replaceFirst("(/.*)?:[0-9]+$", ""));
        if (calls.is("UNKNOWN_HOST") && host.isPresent()) {
            return Optional.of("Make the host name " + host.get() + " resolve on this node, with DNS or /etc/hosts. Check the "
                + "names that the other controllers advertise too, because any of them can become the leader.");
        }
        return calls.reason().map(KnownMessage::advice).filter(advice -> !advice.isEmpty());
    }

    /** Noun phrases for what is missing from the answer, with the names of the files. */
    public static List<String> unread(List<TextLogs.FileRead> files) {
        List<String> phrases = new ArrayList<>();
        for (TextLogs.FileRead file : files) {
            if (file.failure().isPresent() && file.lines() == 0) {
                phrases.add(file.name() + " (" + file.failure().get() + ")");
            } else if (file.failure().isPresent() || file.overLimit() > 0) {
                phrases.add("part of " + file.name());
            } else if (UnreadLog.lacksOnlyRecord(file)) {
                phrases.add(file.name() + ", which lacks " + UnreadLog.missedRecord(file));
            } else if (file.hasMuchUnread() && file.lines() == 1) {
                phrases.add(file.name() + ", whose only line was not understood");
            } else if (file.hasMuchUnread()) {
                phrases.add(String.format(Locale.ROOT, "%,d of the %,d lines of %s, which were not understood",
                    file.notUnderstood(), file.lines(), file.name()));
            }
        }
        List<String> shown = new ArrayList<>(phrases.stream().limit(MOST_FILES).toList());
        if (phrases.size() > MOST_FILES) {
            shown.add("parts of " + English.count(phrases.size() - (long) MOST_FILES, "more text log"));
        }
        filesByQuietLogger(files).forEach((logger, names) -> shown.add("the voter changes and elections in " + names
            + " (set the logger " + logger + " to INFO)"));
        if (files.stream().anyMatch(TextLogs.FileRead::isShort)) {
            shown.add("the errors and warnings that collect left out of the text logs (it keeps them with --logs)");
        }
        return shown;
    }

    /** A sentence for each logger that was too quiet, with the remedy. */
    public static List<String> quietLoggers(List<TextLogs.FileRead> files) {
        List<String> sentences = new ArrayList<>();
        filesByQuietLogger(files).forEach((logger, names) -> sentences.add("The INFO lines of the logger " + logger + " are "
            + "missing from " + names + (logger.endsWith(".raft") ? ", so voter changes and elections"
            : ", so voter changes, elections and signals") + " do not show. Unless those lines were filtered out, set that "
            + "logger to INFO in Kafka's log4j settings. In a container, use KAFKA_LOG4J_LOGGERS=" + logger + "=INFO."));
        return sentences;
    }

    private static Map<String, String> filesByQuietLogger(List<TextLogs.FileRead> files) {
        Map<String, List<String>> names = new TreeMap<>();
        files.forEach(file -> file.quietLogger()
            .ifPresent(logger -> names.computeIfAbsent(logger, first -> new ArrayList<>()).add(file.name())));
        Map<String, String> words = new TreeMap<>();
        names.forEach((logger, all) -> words.put(logger, all.size() <= MOST_FILES ? English.and(all)
            : all.get(0) + " and " + English.count(all.size() - 1L, "more text log")));
        return words;
    }

    /** Such as {@code 24 of 42 logs recovered, about 1 min 31 s to go}. */
    public static String startup(Startup startup) {
        if (startup.phase() != Startup.Phase.LOADING_LOGS) {
            return phase(startup);
        }
        String toGo = startup.millisToGo().stream().filter(millis -> millis >= 1000)
            .mapToObj(millis -> ", about " + Times.lasted(millis) + " to go").findFirst().orElse("");
        return startup.loaded() + " of " + English.count(startup.logs(), "log") + (startup.recovers() ? " recovered" : " loaded")
            + toGo;
    }

    /** Such as {@code recovering its logs}. */
    public static String phase(Startup startup) {
        return switch (startup.phase()) {
            case JOINING -> "joining the cluster";
            case FETCHING_METADATA -> "fetching the metadata";
            case LOADING_LOGS -> startup.recovers() ? "recovering its logs" : "loading its logs";
            case FINISHING -> "waiting to be unfenced";
        };
    }
}
