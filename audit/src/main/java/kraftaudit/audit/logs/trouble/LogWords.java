package kraftaudit.audit.logs.trouble;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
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
    /** A longer message of an exception goes below the headline. */
    private static final int LONGEST_IN_HEADLINE = 100;
    /** For trouble that {@link LogTrouble#mayBeForged}. */
    public static final String MAY_BE_FORGED = "A client could have forged this line with a crafted group id, since it appears "
        + "among a coordinator's lines. Check that it is real before you act on it.";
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
        return isOfLogDirectory(before) ? withType(before) + ", so " + cause(stated)
            : cause(stated) + "; before that: " + cause(before);
    }

    private static String withType(LogEvent event) {
        String cause = cause(event);
        return cause + event.exception().map(RootException::type).filter(type -> !cause.contains(type))
            .map(type -> " (" + type + ")").orElse("");
    }

    /** The sentences of {@link #story} as one text, which begins in lower case and lacks its last full stop. */
    public static String trouble(LogTrouble trouble) {
        List<String> story = story(trouble, node(trouble.node()));
        return story.get(0) + (story.size() == 1 ? "" : ". " + English.sentences(story.subList(1, story.size())));
    }

    /**
     * A headline, and then the details. Each is a sentence in lower case, without its full stop.
     *
     * @param node what to call the node
     */
    public static List<String> story(LogTrouble trouble, String node) {
        List<LogEvent> events = trouble.events();
        if (trouble.missing().isPresent()) {
            return missing(trouble.missing().get(), node);
        }
        if (trouble.isRestoredDisk()) {
            return List.of(node + " came back with an older copy of the disk", "it had shut down completely"
                + at(trouble.endings().get(0).at()) + ", but its next start found no sign of that (" + events.get(0).line() + ")",
                "a copy of the log directory without its hidden files looks the same");
        }
        return switch (trouble.kind()) {
            case DOWN -> failures(trouble, node);
            case FAILED_EARLIER -> followed(failures(trouble, node),
                Optional.of("it has started since").filter(any -> isRestarted(trouble)));
            case BLOCKED -> followed(trouble.isCampaign()
                ? List.of(node + " has no quorum leader at the end of its log", "it stood for election and got no majority")
                : List.of(node + " has an unresolved problem: " + cause(events.get(0))), repeats(events));
            case TAILS_CUT -> followed(List.of("messages sent with acks=1 may be lost: " + node + " " + event(events.get(0))
                + at(events.get(0).first())), Optional.of("it logged "
                + English.count(events.size() - 1L, "more truncation")).filter(any -> events.size() > 1));
            case TRUNCATED -> truncated(events, node);
            case ONGOING -> events.get(0).is("BROKER_FENCED")
                ? followed(List.of(node + " " + event(events.get(0)) + ", and has not unfenced it since"),
                    repeats(events.subList(0, 1)))
                : followed(List.of(node + " keeps reporting a problem: " + event(LogTrouble.longest(events))), repeats(events));
            case UNRECOGNIZED -> followed(followed(List.of(node + " logged an error that kraft-audit does not know: "
                + unknown(events.get(0))), repeats(events.subList(0, 1))), Optional.of("it also logged "
                + English.count(events.size() - 1L, "other unknown error")).filter(any -> events.size() > 1));
            case SURVIVED -> survived(trouble, trouble.node().nodeId().isPresent() ? node : "a text log");
            case VANISHED -> vanished(trouble, node);
        };
    }

    private static List<String> followed(List<String> story, Optional<String> next) {
        return Stream.concat(story.stream(), next.stream()).toList();
    }

    private static List<String> survived(LogTrouble trouble, String who) {
        List<LogEvent> events = trouble.events();
        String headline = who + " reported a problem" + at(events.get(0).first()) + ": " + event(LogTrouble.longest(events));
        return followed(followed(List.of(headline), repeats(events).filter(any -> count(events) > 1)), outcome(trouble));
    }

    private static List<String> vanished(LogTrouble trouble, String node) {
        int count = trouble.endings().size();
        String time = time(last(trouble.endings()).at());
        return List.of(node + (count == 1 ? " ended without logging why, after "
            : " ended " + times(count) + " without logging why, most recently after ") + time,
            trouble.blame().kind() == CauseKind.POWER_LOSS ? "its next start found writes missing, as after a power loss"
                : "a kill or a power loss leaves no line");
    }

    private static List<String> missing(Missing missing, String node) {
        if (missing instanceof Unanswered silence) {
            return unanswered(silence, node, ids -> Names.nodes("node", ids));
        }
        if (missing instanceof Missing.ShutDown down) {
            return List.of(node + " was shut down" + at(down.since()) + down.starting()
                .map(process -> ", and its log ends during the start at " + time(process.first(), down.since()))
                .orElse(", and its log shows no successful start since"), "other nodes went on running");
        }
        return List.of(node + " stopped leading the quorum" + at(missing.since()) + ", while the calls to it timed out",
            "nothing shows that the other nodes can reach it again");
    }

    /** A headline and its reason, as in {@link #story}. */
    public static List<String> unanswered(Unanswered silence, String node, Function<List<Integer>, String> names) {
        return List.of(node + " is down or cut off", "its text log ends at " + time(silence.since()) + " without a shutdown, and "
            + names.apply(silence.callers()) + Names.verb(silence.callers().size(), "has", "have") + " not reached it since");
    }

    private static List<String> truncated(List<LogEvent> events, String node) {
        List<String> partitions = events.stream().flatMap(event -> event.field(Field.PARTITION).stream()).distinct().toList();
        boolean single = partitions.size() == 1;
        return List.of(node + " dropped committed messages of "
            + (single ? partitions.get(0) : English.count(partitions.size(), "partition")),
            "it truncated " + (single ? "that log" : "those logs") + " below the high watermark"
                + (single || !events.get(0).first().isKnown() ? "" : ", beginning") + at(events.get(0).first()));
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

    private static Optional<String> outcome(LogTrouble survived) {
        return survived.ended().map(remedy -> "that ended when " + switch (remedy) {
            case PEER_STARTED -> "another node was restarted";
            case BROKER_UNFENCED -> "a broker was unfenced";
            case NEW_LEADER -> "the quorum had a new leader";
            case ISR_CHANGED -> "replicas were back in sync";
            case CREDENTIAL_STORED -> "a credential was stored";
            case ADDRESS_CORRECTED -> "it was restarted with another address in controller.quorum.voters";
        }).or(() -> Optional.of("the process kept running").filter(any -> wentOn(survived)));
    }

    private static boolean wentOn(LogTrouble trouble) {
        LogTime reported = last(trouble.events()).last();
        return trouble.node().processes().stream().anyMatch(process -> process.first().compareTo(reported) <= 0
            && process.last().millis() - reported.millis() > 5000);
    }

    private static List<String> failures(LogTrouble trouble, String node) {
        List<Ending> endings = trouble.endings();
        Ending first = endings.get(0);
        Ending latest = last(endings);
        String verb = latest.kind() == Ending.Kind.HALTED ? "halted" : "failed to start";
        if (endings.size() == 1) {
            return failure(node + " " + verb + at(latest.at()), latest, "");
        }
        if (first.kind() == Ending.Kind.HALTED && latest.kind() == Ending.Kind.FAILED_START) {
            boolean once = endings.size() == 2;
            String starts = once ? "the next start" : English.count(endings.size() - 1L, "later start");
            String otherCause = (once ? " too: " : " too, the last with this error: ") + why(latest);
            return List.of(node + " halted" + at(first.at()) + ": " + withType(first.cause().orElseThrow()),
                starts + " failed" + (why(latest).equals(why(first)) ? " the same way" : otherCause));
        }
        LogEvent cause = trouble.cause().orElseThrow();
        boolean same = endings.stream().allMatch(ending -> ending.cause().orElseThrow().kind().equals(cause.kind()));
        String often = verb + " " + times(endings.size());
        String period = " between " + time(first.at()) + " and " + time(latest.at(), first.at());
        if (trouble.kind() == LogTrouble.Kind.DOWN && endings.size() > 2 && same) {
            return followed(failure(node + " is in a crash loop", latest, ""),
                Optional.of("it " + often + period + ", each time with that error"));
        }
        return followed(failure(node + " " + often + (same ? "" : ", most recently"), latest, same ? "" : " with this error"),
            Optional.of("that was" + period + (same ? ", each time with the same error" : "")));
    }

    /** An earlier error of the process says more than the line with which it gave up. */
    private static List<String> failure(String what, Ending ending, String withError) {
        Optional<LogEvent> before = ending.before().filter(event -> !isOfLogDirectory(event));
        LogEvent stated = ending.stated().orElseThrow();
        if (before.isPresent()) {
            return List.of(what + " after this error: " + cause(before.get()), "in the end it exited: " + cause(stated));
        }
        Optional<RootException> wordy = stated.exception().filter(root -> root.message().length() > LONGEST_IN_HEADLINE);
        if (wordy.isPresent() && ending.before().isEmpty() && stated.is("FATAL_FAULT") && stated.reason().isEmpty()) {
            return List.of(what + withError + ": " + wordy.get().type(), "it logged a " + why(ending));
        }
        return List.of(what + withError + ": " + why(ending));
    }

    private static boolean isOfLogDirectory(LogEvent event) {
        return event.is("LOG_DIR_ERROR") && event.reason().isPresent();
    }

    private static long count(List<LogEvent> events) {
        return events.stream().mapToLong(LogEvent::count).sum();
    }

    /** When and how often something was logged; empty if the lines have no time. */
    private static Optional<String> repeats(List<LogEvent> events) {
        LogTime first = events.get(0).first();
        LogTime last = events.stream().map(LogEvent::last).max(LogTime::compareTo).orElseThrow();
        String often = count(events) == 1 ? "" : " " + times(count(events));
        return Optional.of("it logged this" + often + (time(first).equals(time(last)) ? " at " + time(first)
            : " from " + time(first) + " to " + time(last, first))).filter(any -> first.isKnown());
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
