package kraftaudit.audit.facts.trouble;

import static kraftaudit.audit.facts.trouble.LogWords.at;
import static kraftaudit.audit.facts.trouble.LogWords.cause;
import static kraftaudit.audit.facts.trouble.LogWords.event;
import static kraftaudit.audit.facts.trouble.LogWords.isOfLogDirectory;
import static kraftaudit.audit.facts.trouble.LogWords.time;
import static kraftaudit.audit.facts.trouble.LogWords.times;
import static kraftaudit.audit.facts.trouble.LogWords.why;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import kraftaudit.audit.facts.words.AbsenceWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.CutStarts;
import kraftaudit.replay.account.nodes.Missing;
import kraftaudit.replay.account.nodes.Standstill;
import kraftaudit.replay.account.nodes.Unanswered;
import kraftaudit.replay.account.nodes.WrongAddress;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.LogTime;
import kraftaudit.replay.textlog.RootException;

/** Tells the trouble that text logs show. */
public final class Stories {
    public static final String CORRECT_ADDRESS = "Set advertised.listeners to addresses that the other brokers can reach.";

    /** A longer message of an exception goes below the headline. */
    private static final int LONGEST_IN_HEADLINE = 100;
    private static final long WENT_ON_MS = 5_000;
    private static final int MOST_LISTED = 3;

    private Stories() {
    }

    public static Tale of(LogTrouble trouble) {
        return of(trouble, LogWords.node(trouble.node()));
    }

    /** @param node what to call the node */
    public static Tale of(LogTrouble trouble, String node) {
        List<LogEvent> events = trouble.events();
        if (trouble.missing().isPresent()) {
            return missing(trouble.missing().get(), node);
        }
        if (trouble.isRestoredDisk()) {
            return Tale.of(node + " seems to have restarted from an older copy of the data", "it had shut down cleanly"
                + at(trouble.endings().getFirst().at()) + ", but its next start found no clean-shutdown file ("
                + events.getFirst().line() + ")",
                "either the disk was restored, or the data was moved without the hidden file .kafka_cleanshutdown");
        }
        if (trouble.isFormattedAgain()) {
            return Tale.of(node + " came back with another cluster id, and renamed "
                + English.count(count(events), "partition folder") + " to *-stray" + at(events.getFirst().first()),
                "its metadata was formatted again, so those topics are gone from it");
        }
        if (!trouble.standstills().isEmpty()) {
            return froze(trouble.standstills(), node);
        }
        return switch (trouble.kind()) {
            case DOWN -> failures(trouble, node);
            case FAILED_EARLIER -> failures(trouble, node).thenIf(trouble.isRestarted(), "the node has since started "
                + "successfully");
            case BLOCKED -> blocked(trouble, node).then(repeats(events, node));
            case TAILS_CUT -> tailsCut(events, node);
            case TRUNCATED -> truncated(events, node);
            case ONGOING -> ongoing(events, node);
            case UNRECOGNIZED -> unrecognized(events, node);
            case SURVIVED -> survived(trouble, trouble.node().nodeId().isPresent() ? node : "a text log");
            case VANISHED -> vanished(trouble, node);
            case FORMATTED -> Tale.of(node + " came back with a new cluster id"
                + (trouble.endings().size() > 1 ? " " + times(trouble.endings().size()) : "") + ", and so without its topics",
                "its metadata was formatted again, or it was given another directory; the last such start followed its end"
                + at(last(trouble.endings()).at()));
        };
    }

    private static Tale froze(List<Standstill> all, String node) {
        List<String> each = all.stream().limit(MOST_LISTED)
            .map(still -> "for " + Times.lasted(still.millis()) + " at " + Times.second(still.from())).toList();
        if (all.size() == 1) {
            return Tale.of(node + " froze " + each.getFirst());
        }
        return Tale.of(node + " froze " + times(all.size()),
            (all.size() > MOST_LISTED ? "at first it" : "it") + " froze " + English.and(each));
    }

    private static Tale blocked(LogTrouble trouble, String node) {
        if (trouble.isCampaign()) {
            return Tale.of(node + " has no quorum leader at the end of its log", "it stood for election and got no majority");
        }
        LogEvent first = trouble.events().getFirst();
        if (first.is("LOG_DIR_ERROR") && first.reason().isEmpty()) {
            return Tale.of(node + " has taken a log directory offline after an I/O error",
                "it reported an " + LogWords.message(first));
        }
        return failedLogin(trouble, first, node + " cannot", "")
            .orElseGet(() -> Tale.of(node + " has an unresolved problem: " + cause(first)));
    }

    /** A broker also connects to itself, for example to write transaction markers. */
    private static Optional<Tale> failedLogin(LogTrouble trouble, LogEvent event, String whoCannot, String when) {
        if (!event.kind().equals("LOGIN_FAILED") || peer(event).isEmpty()) {
            return Optional.empty();
        }
        List<Integer> ids = trouble.events().stream().filter(other -> other.field(Field.TEXT).equals(event.field(Field.TEXT)))
            .flatMap(other -> peer(other).stream()).distinct().toList();
        boolean itself = ids.equals(trouble.node().nodeId().stream().boxed().toList());
        String peers = itself ? "its own listener" : Names.nodes("node", ids);
        return Optional.of(Tale.of(whoCannot + " log in to " + peers + when + ": " + LogWords.value(event, Field.TEXT)));
    }

    private static Optional<Integer> peer(LogEvent event) {
        return event.peer().filter(id -> id.matches("[0-9]{1,10}") && Long.parseLong(id) <= Integer.MAX_VALUE)
            .map(Integer::valueOf);
    }

    private static Tale tailsCut(List<LogEvent> events, String node) {
        LogEvent first = events.getFirst();
        return Tale.of(node + " truncated " + first.field(Field.PARTITION).orElse("a partition") + at(first.first())
            + ", so messages sent with acks=1 may be lost", node + " " + event(first))
            .thenIf(events.size() > 1, node + " logged " + English.count(events.size() - 1L, "more truncation"));
    }

    private static Tale truncated(List<LogEvent> events, String node) {
        List<String> partitions = events.stream().flatMap(event -> event.field(Field.PARTITION).stream()).distinct().toList();
        boolean single = partitions.size() == 1;
        return Tale.of(node + " dropped committed messages from "
            + (single ? partitions.getFirst() : English.count(partitions.size(), "partition")),
            node + " truncated " + (single ? "its replica" : "its replicas") + " below the high watermark"
                + (single || !events.getFirst().first().isKnown() ? "" : ", beginning") + at(events.getFirst().first()));
    }

    private static Tale ongoing(List<LogEvent> events, String node) {
        LogEvent latest = last(events);
        if (latest.is("BROKER_FENCED")) {
            return Tale.of(node + " " + event(latest), "that was" + at(latest.last()) + ", and the broker is still fenced");
        }
        if (latest.known().isEmpty()) {
            return Tale.of(node + " keeps logging a complaint that kraft-audit does not recognise: "
                + LogWords.complaint(latest)).then(repeats(events, node));
        }
        return reporting(node + " keeps reporting a problem", events).then(repeats(events, node));
    }

    /** The headline has the cause if the catalogue knows it, and otherwise leaves the exception to the next sentence. */
    private static Tale reporting(String who, List<LogEvent> events) {
        LogEvent event = LogTrouble.longest(events);
        if (event.message().isEmpty() || event.reason().equals(event.message())) {
            return Tale.of(who + ": " + event(event));
        }
        if (event.reason().isPresent()) {
            return Tale.of(who + ": " + cause(event), "Kafka reported it as: " + LogWords.message(event));
        }
        return Tale.of(who + ": " + LogWords.message(event))
            .then(LogWords.reason(event).map(exception -> "the exception was " + exception));
    }

    private static Tale unrecognized(List<LogEvent> events, String node) {
        return Tale.of(node + " logged an error that kraft-audit does not recognise", "it was " + LogWords.unknown(events.get(0)))
            .then(repeats(events.subList(0, 1), node))
            .thenIf(events.size() > 1, "it also logged " + English.count(events.size() - 1L, "other unknown error"));
    }

    private static Tale survived(LogTrouble trouble, String who) {
        List<LogEvent> events = trouble.events();
        String when = at(events.getFirst().first());
        return failedLogin(trouble, LogTrouble.longest(events), who + " could not", when)
            .orElseGet(() -> reporting(who + " reported a problem" + when, events))
            .then(repeats(events, who).filter(any -> count(events) > 1)).then(outcome(trouble, who));
    }

    private static Optional<String> outcome(LogTrouble survived, String who) {
        return survived.ended().map(remedy -> "the errors stopped when " + switch (remedy) {
            case PEER_STARTED -> "another node was restarted";
            case BROKER_UNFENCED -> "a broker was unfenced";
            case NEW_LEADER -> "the quorum had a new leader";
            case ISR_CHANGED -> "replicas were back in sync";
            case CREDENTIAL_STORED -> "a SCRAM credential was created or changed";
            case ADDRESS_CORRECTED -> who + " was restarted with a different address in controller.quorum.voters";
        }).or(() -> Optional.of("the process kept running").filter(any -> wentOn(survived)));
    }

    private static boolean wentOn(LogTrouble trouble) {
        LogTime reported = last(trouble.events()).last();
        return trouble.node().processes().stream().anyMatch(process -> process.first().compareTo(reported) <= 0
            && process.last().millis() - reported.millis() > WENT_ON_MS);
    }

    private static Tale vanished(LogTrouble trouble, String node) {
        int count = trouble.endings().size();
        String time = time(last(trouble.endings()).at());
        boolean lostPower = trouble.blame().kind() == CauseKind.POWER_LOSS;
        String how = lostPower && count == 1 ? " lost power" : " was killed or lost power";
        return Tale.of(node + how + (count == 1 ? "" : " " + times(count)),
            (count == 1 ? "it" : "the last time, it") + " ended without logging why, after " + time)
            .thenIf(lostPower, "its next start found writes missing");
    }

    private static Tale missing(Missing missing, String node) {
        return switch (missing) {
            case Unanswered silence -> unanswered(silence, node, ids -> Names.nodes("node", ids));
            case Missing.Explained known -> Tale.of(AbsenceWords.dated(known.absence(), ids -> Names.nodes("node", ids)));
            case WrongAddress wrong -> of(wrong, node);
            case CutStarts cut -> of(cut, node);
            case Missing.Fenced fenced -> Tale.of(
                node + (fenced.complains() ? " is running, but its requests to the controllers fail" : " is down or frozen"),
                "it has been fenced since " + time(fenced.since()) + " (" + fenced.line() + ")");
            case Missing.ShutDown down -> Tale.of(node + " was shut down" + at(down.since()) + down.starting()
                .map(process -> ", and its log ends during the start at " + time(process.first(), down.since())
                    + process.startup().map(startup -> " (" + LogWords.startup(startup) + ")").orElse(""))
                .orElse(", and its log shows no successful start since then"), "other nodes went on running");
            case Missing.FormerLeader former -> Tale.of(
                node + " stopped leading the quorum" + at(former.since()) + ", while requests to it were timing out",
                "the logs do not show whether the other nodes can reach it again");
        };
    }

    /** @param node what to call the node */
    public static Tale of(CutStarts cut, String node) {
        return Tale.of("something keeps ending " + node + " before it has finished starting",
            "its last " + cut.ended().size() + " starts were each ended within " + Times.lasted(cut.longest())
                + ", the last one while " + LogWords.phase(cut.latest().startup().orElseThrow())
                + " (" + cut.latest().ending().orElseThrow().line() + ")",
            "Kafka logged no fatal error, so that points to a probe or a time limit");
    }

    /** @param node what to call the node */
    public static Tale of(WrongAddress wrong, String node) {
        Optional<String> value = wrong.advertised().map(listeners -> "the new value was " + listeners);
        return Tale.of(node + " started" + at(wrong.process().first()) + " with a new value for advertised.listeners, and the "
            + "other brokers could not connect to it").then(value)
            .then(Optional.of("the connection errors are at " + wrong.calls().line()))
            .thenIf(wrong.corrected().isEmpty(), "other brokers fall out of sync when they cannot fetch from " + node)
            .then(wrong.corrected().map(time -> "by " + time(time) + ", the node had been restarted with a different value"));
    }

    /** @param names says what to call the callers */
    public static Tale unanswered(Unanswered silence, String node, Function<List<Integer>, String> names) {
        return Tale.of(node + " is down, frozen or cut off", "its text log ends at " + time(silence.since())
            + " without a shutdown, and " + names.apply(silence.callers()) + " cannot reach it");
    }

    /** For a headline that has no urgency beside it. A failure that a later start has ended must not read like a present one. */
    public static Tale presentFirst(LogTrouble trouble) {
        if (!trouble.isOvercome()) {
            return withRestart(trouble);
        }
        String node = LogWords.node(trouble.node());
        return Tale.of(node + " failed earlier, but has since started successfully", failures(trouble, node).clause());
    }

    /** Without an urgency beside it, a killed node would seem to be still down. */
    public static Tale withRestart(LogTrouble trouble) {
        return of(trouble).thenIf(trouble.kind() == LogTrouble.Kind.VANISHED && trouble.isRestarted(), "it was then restarted");
    }

    private static Tale failures(LogTrouble trouble, String node) {
        List<Ending> endings = trouble.endings();
        Ending first = endings.getFirst();
        Ending latest = last(endings);
        String verb = latest.kind() == Ending.Kind.HALTED ? "halted" : "failed to start";
        if (endings.size() == 1) {
            return failure(node + " " + verb + at(latest.at()), latest, "");
        }
        if (first.kind() == Ending.Kind.HALTED && latest.kind() == Ending.Kind.FAILED_START) {
            return Tale.of(node + " halted" + at(first.at()) + ": " + cause(first.cause().orElseThrow()),
                laterStarts(endings));
        }
        String kind = trouble.cause().orElseThrow().kind();
        String often = verb + " " + times(endings.size());
        String period = " between " + time(first.at()) + " and " + time(latest.at(), first.at());
        if (!endings.stream().allMatch(ending -> ending.cause().orElseThrow().kind().equals(kind))) {
            return failure(node + " " + often + ", most recently", latest, " with this error")
                .then(Optional.of("that was" + period));
        }
        if (trouble.kind() == LogTrouble.Kind.DOWN && endings.size() > 2) {
            return failure(node + " is in a crash loop", latest, "")
                .then(Optional.of("it " + often + period + ", each time with that error"));
        }
        return failure(node + " " + often, latest, "")
            .then(Optional.of("that was" + period + ", each time with the same error"));
    }

    /** What became of the starts after a halt. */
    private static String laterStarts(List<Ending> endings) {
        boolean once = endings.size() == 2;
        String starts = once ? "the next start" : English.count(endings.size() - 1L, "later start");
        String error = why(last(endings));
        if (error.equals(why(endings.getFirst()))) {
            return starts + " failed the same way";
        }
        return starts + (once ? " failed too: " : " failed too, the last with this error: ") + error;
    }

    /** An earlier error of the process says more than the line with which it gave up. */
    private static Tale failure(String what, Ending ending, String withError) {
        Optional<LogEvent> before = ending.before().filter(event -> !isOfLogDirectory(event));
        LogEvent stated = ending.stated().orElseThrow();
        if (before.isPresent()) {
            return Tale.of(what + " after this error: " + cause(before.get()),
                "it then exited with a second error: " + cause(stated));
        }
        Optional<RootException> wordy = tooLongForHeadline(stated);
        if (wordy.isPresent() && ending.before().isEmpty()) {
            return Tale.of(what + withError + ": " + wordy.get().type(), "it logged a " + why(ending));
        }
        if (ending.before().isPresent()) {
            return Tale.of(what + withError + ": " + cause(ending.before().get()), "Kafka stopped because " + cause(stated));
        }
        return Tale.of(what + (LogWords.isToldByException(stated) ? " with " : withError + ": ") + cause(stated));
    }

    /** The exception of a fatal fault, if the catalogue does not know it and a headline has no room for its message. */
    public static Optional<RootException> tooLongForHeadline(LogEvent event) {
        boolean isUnknownFault = event.is("FATAL_FAULT") && event.reason().isEmpty();
        return event.exception().filter(root -> isUnknownFault && root.message().length() > LONGEST_IN_HEADLINE);
    }

    private static long count(List<LogEvent> events) {
        return events.stream().mapToLong(LogEvent::count).sum();
    }

    /** When and how often something was logged; empty if the lines have no time. */
    private static Optional<String> repeats(List<LogEvent> events, String node) {
        LogTime first = events.getFirst().first();
        LogTime last = events.stream().map(LogEvent::last).max(LogTime::compareTo).orElseThrow();
        String often = count(events) == 1 ? "" : " " + times(count(events));
        long variants = events.stream().filter(event -> event.message().isPresent()).map(LogWords::message).distinct().count();
        String what = variants > 1 ? "messages like this" : "this";
        return Optional.of(node + " logged " + what + often + (time(first).equals(time(last)) ? " at " + time(first)
            : " from " + time(first) + " to " + time(last, first))).filter(any -> first.isKnown());
    }

    private static <T> T last(List<T> list) {
        return list.getLast();
    }
}
