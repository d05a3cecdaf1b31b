package kraftaudit.audit.logs.trouble;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.audit.English;
import kraftaudit.audit.words.Names;
import kraftaudit.audit.words.TimeWords;
import kraftaudit.replay.cluster.Ending;
import kraftaudit.replay.cluster.Field;
import kraftaudit.replay.cluster.KnownMessage;
import kraftaudit.replay.cluster.LogEvent;
import kraftaudit.replay.cluster.LogLevel;
import kraftaudit.replay.cluster.LogTime;
import kraftaudit.replay.cluster.NodeLog;
import kraftaudit.replay.cluster.RootException;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.nodes.CauseKind;
import kraftaudit.replay.nodes.Missing;
import kraftaudit.replay.nodes.Unanswered;

/** Clauses and sentences for what text logs say. */
public final class LogWords {
    private static final int MOST_FILES = 4;
    /** For trouble that {@link LogTrouble#mayBeForged}. */
    public static final String MAY_BE_FORGED = "This line stands among those of a coordinator, where a client can write lines "
        + "with a crafted group id. Check that it is real before you act on it.";
    /** The next step for an error that the catalogue does not know. */
    public static final String READ_THE_ENTRY = "Read that entry, with its stack trace and the lines before it.";
    private static final Pattern HOLE = Pattern.compile("\\{([a-z_]+)\\}");
    private static final DateTimeFormatter AS_WRITTEN = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);
    private static final int DATE = "2026-12-01 ".length();

    private LogWords() {
    }

    /** Such as {@code node 2}. */
    public static String node(NodeLog node) {
        return node.nodeId().isPresent() ? "node " + node.nodeId().getAsInt() : "an unnamed node";
    }

    /** A time to the second. It has no zone if that is unknown. */
    public static String time(LogTime time) {
        if (!time.isKnown()) {
            return "an unknown time";
        }
        return time.utc().isPresent() ? TimeWords.second(time.millis())
            : AS_WRITTEN.format(Instant.ofEpochMilli(time.written()).atOffset(ZoneOffset.UTC));
    }

    /** Without the date if it is that of a time that was just named. */
    public static String time(LogTime time, LogTime named) {
        String text = time(time);
        return time.isKnown() && text.regionMatches(0, time(named), 0, DATE) ? text.substring(DATE) : text;
    }

    private static String at(LogTime time) {
        return time.isKnown() ? " at " + time(time) : "";
    }

    /** What an event says, such as {@code I/O error in /data: no space left on device}. */
    public static String event(LogEvent event) {
        Optional<String> reason = reason(event);
        if (event.message().isPresent()) {
            return filled(event.message().get(), event)
                + reason.filter(any -> !event.reason().equals(event.message())).map(words -> ": " + words).orElse("");
        }
        if (event.reason().isPresent()) {
            return reason.orElseThrow() + (event.logger().isEmpty() ? "" : ", in " + event.logger());
        }
        return "not recognised: " + unknown(event);
    }

    private static String unknown(LogEvent event) {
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

    private static Optional<String> reason(LogEvent event) {
        Optional<String> exception = event.exception().map(root -> root.type() + message(root));
        if (event.reason().isEmpty()) {
            return exception;
        }
        KnownMessage known = event.reason().get();
        if (known.says().isEmpty() || event.is("OUT_OF_MEMORY")) {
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
        boolean bootstrap = event.field(Field.NODE).filter(id -> id.startsWith("-")).isPresent();
        String says = bootstrap ? known.says().replace("node {node}", "a bootstrap server") : known.says();
        if (event.field(Field.NUMBER).equals(Optional.of("1"))) {
            says = says.replace("{number} offsets", "{number} offset");
        }
        return HOLE.matcher(says).replaceAll(hole -> Matcher.quoteReplacement(value(event, hole.group(1))));
    }

    private static String value(LogEvent event, String name) {
        Field field = Field.valueOf(name.toUpperCase(Locale.ROOT));
        String value = event.field(field).map(text -> field == Field.TEXT ? withoutFullStop(text) : text).orElse("(various)");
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
        return before.is("LOG_DIR_ERROR") && before.reason().isPresent() ? withType(before) + ", so " + cause(stated)
            : cause(stated) + "; before that: " + cause(before);
    }

    private static String withType(LogEvent event) {
        String cause = cause(event);
        return cause + event.exception().map(RootException::type).filter(type -> !cause.contains(type))
            .map(type -> " (" + type + ")").orElse("");
    }

    /** One sentence without its full stop, in lower case. */
    public static String trouble(LogTrouble trouble) {
        String node = node(trouble.node());
        List<LogEvent> events = trouble.events();
        if (trouble.missing().isPresent()) {
            return node + " " + missing(trouble.missing().get());
        }
        if (trouble.isRestoredDisk()) {
            return node + " came back with an older copy of the disk: it had shut down completely"
                + at(trouble.endings().get(0).at()) + ", but its next start found no sign of that (" + events.get(0).line()
                + "). A copy of the log directory without its hidden files looks the same";
        }
        return switch (trouble.kind()) {
            case DOWN -> node + " " + failures(trouble);
            case FAILED_EARLIER -> node + " " + failures(trouble) + (isRestarted(trouble) ? ". It has started since" : "");
            case BLOCKED -> trouble.isCampaign()
                ? node + " has no quorum leader when its log ends: it stood for election and got no majority" + repeats(events)
                : node + " is still in trouble when its log ends: " + cause(events.get(0)) + repeats(events);
            case TAILS_CUT -> node + " " + event(events.get(0)) + at(events.get(0).first())
                + (events.size() > 1 ? ", and logged " + English.count(events.size() - 1L, "more truncation") : "")
                + ". Those messages are lost if they were sent with acks=1";
            case TRUNCATED -> node + " " + truncated(events);
            case ONGOING -> events.get(0).is("BROKER_FENCED")
                ? node + " " + event(events.get(0)) + repeats(events.subList(0, 1)) + ", and has not unfenced it since"
                : node + " keeps reporting: " + event(LogTrouble.longest(events)) + repeats(events);
            case UNRECOGNIZED -> node + " logged an error that kraft-audit does not know: " + unknown(events.get(0))
                + repeats(events.subList(0, 1))
                + (events.size() > 1 ? ". It logged " + English.count(events.size() - 1L, "other unknown error") : "");
            case SURVIVED -> (trouble.node().nodeId().isPresent() ? node : "a text log") + " reported: "
                + event(LogTrouble.longest(events)) + repeats(events) + outcome(trouble);
            case VANISHED -> node + " ended without logging why, after " + time(last(trouble.endings()).at())
                + (trouble.endings().size() > 1 ? " and " + times(trouble.endings().size() - 1) + " before" : "")
                + (trouble.blame().kind() == CauseKind.POWER_LOSS ? ". Its next start found writes missing, as after a power loss"
                    : ". A kill or a power loss leaves no line");
        };
    }

    private static String missing(Missing missing) {
        if (missing instanceof Unanswered silence) {
            return unanswered(silence);
        }
        if (missing instanceof Missing.ShutDown down) {
            return "was shut down" + at(down.since()) + down.starting()
                .map(process -> ", and its log ends during the start at " + time(process.first(), down.since()))
                .orElse(", and its log shows no successful start since") + ". Other nodes went on running";
        }
        return "stopped leading the quorum" + at(missing.since()) + ", while the calls to it timed out. Nothing shows that the "
            + "other nodes can reach it again";
    }

    /** What follows the name of the node. */
    public static String unanswered(Unanswered silence) {
        return "is down or cut off: its text log ends at " + time(silence.since()) + " without a shutdown, and "
            + Names.nodes("node", silence.callers()) + " cannot reach it since";
    }

    private static String truncated(List<LogEvent> events) {
        List<String> partitions = events.stream().flatMap(event -> event.field(Field.PARTITION).stream()).distinct().toList();
        String which = partitions.size() == 1 ? partitions.get(0) + " below its high watermark"
            : English.count(partitions.size(), "partition") + " below the high watermark, first";
        return "truncated " + which + at(events.get(0).first()) + ", and so dropped committed messages";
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
        String message = withoutFullStop(root.message().split("\\. (?=[A-Z])", 2)[0]);
        String where = root.type() + (root.thrownIn().isEmpty() ? "" : " in " + root.thrownIn());
        if (!sentence.toLowerCase(Locale.ROOT).contains(message.toLowerCase(Locale.ROOT))) {
            return Optional.of(where + ": " + message);
        }
        return Optional.of(where).filter(any -> event.reason().isEmpty() && !root.thrownIn().isEmpty());
    }

    /** Whether a process finished starting after the last of these failures. */
    public static boolean isRestarted(LogTrouble trouble) {
        LogTime failed = last(trouble.endings()).at();
        return trouble.node().processes().stream().anyMatch(process -> process.first().compareTo(failed) > 0
            && process.ready().isPresent());
    }

    private static String outcome(LogTrouble survived) {
        return survived.ended().map(remedy -> ". That ended when " + switch (remedy) {
            case PEER_STARTED -> "another node was restarted";
            case BROKER_UNFENCED -> "a broker was unfenced";
            case NEW_LEADER -> "the quorum had a new leader";
            case ISR_CHANGED -> "replicas were back in sync";
            case CREDENTIAL_STORED -> "a credential was stored";
            case ADDRESS_CORRECTED -> "it was restarted with another address in controller.quorum.voters";
        }).orElse(wentOn(survived) ? ". The process kept running" : "");
    }

    private static boolean wentOn(LogTrouble trouble) {
        LogTime reported = last(trouble.events()).last();
        return trouble.node().processes().stream().anyMatch(process -> process.first().compareTo(reported) <= 0
            && process.last().millis() - reported.millis() > 5000);
    }

    private static String failures(LogTrouble trouble) {
        List<Ending> endings = trouble.endings();
        Ending latest = last(endings);
        String verb = latest.kind() == Ending.Kind.HALTED ? "halted" : "failed to start";
        if (endings.size() == 1) {
            return endingAt(latest);
        }
        Ending first = endings.get(0);
        LogEvent cause = trouble.cause().orElseThrow();
        if (first.kind() == Ending.Kind.HALTED && latest.kind() == Ending.Kind.FAILED_START) {
            boolean once = endings.size() == 2;
            String starts = once ? "The next start" : English.count(endings.size() - 1L, "later start");
            String otherCause = (once ? " too: " : ". The last error was: ") + why(latest);
            return "halted" + at(first.at()) + ": " + withType(first.cause().orElseThrow()) + ". " + starts + " failed"
                + (why(latest).equals(why(first)) ? " the same way" : otherCause);
        }
        boolean same = endings.stream().allMatch(ending -> ending.cause().orElseThrow().kind().equals(cause.kind()));
        String loop = trouble.kind() == LogTrouble.Kind.DOWN && endings.size() > 2 && same ? "is in a crash loop: it " : "";
        return loop + verb + " " + times(endings.size()) + " from " + time(first.at()) + " to " + time(latest.at(), first.at())
            + (same ? ", each time with: " : ", the last time with: ") + why(latest);
    }

    private static String repeats(List<LogEvent> events) {
        long count = events.stream().mapToLong(LogEvent::count).sum();
        LogTime first = events.get(0).first();
        LogTime last = events.stream().map(LogEvent::last).max(LogTime::compareTo).orElseThrow();
        if (!first.isKnown()) {
            return "";
        }
        if (count == 1) {
            return " (" + time(first) + ")";
        }
        return time(first).equals(time(last)) ? " (" + times(count) + " at " + time(first) + ")"
            : " (" + times(count) + " from " + time(first) + " to " + time(last, first) + ")";
    }

    public static String times(long count) {
        if (count == 1) {
            return "once";
        }
        return count == 2 ? "twice" : String.format(Locale.ROOT, "%,d times", count);
    }

    private static <T> T last(List<T> list) {
        return list.get(list.size() - 1);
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
            case METADATA_LOG -> zone + " (from its registration in the metadata log)";
            case OPTION -> zone + " (from --log-zone)";
            case UNKNOWN -> "time zone unknown, so times are as written; --log-zone gives it";
        };
    }

    /** Noun phrases for what is missing from the answer, with the names of the files. */
    public static List<String> unread(List<TextLogs.FileRead> files) {
        List<String> phrases = new ArrayList<>();
        for (TextLogs.FileRead file : files) {
            if (file.failure().isPresent() || file.overLimit() > 0) {
                phrases.add("part of " + file.name());
            } else if (file.hasMuchUnread() && file.lines() == 1) {
                phrases.add(file.name() + ", whose only line was not understood");
            } else if (file.hasMuchUnread()) {
                phrases.add(String.format(Locale.ROOT, "%,d of the %,d lines of %s, which were not understood",
                    file.notUnderstood(), file.lines(), file.name()));
            }
        }
        return phrases.size() <= MOST_FILES ? phrases : Stream.concat(phrases.stream().limit(MOST_FILES),
            Stream.of("parts of " + English.count(phrases.size() - (long) MOST_FILES, "more text log"))).toList();
    }
}
