package kraftaudit.audit.facts.lineage;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Quote;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.lineage.Generation;

/** The words for a break. Every view uses these, so that all tell the same story. */
public final class BreakWords {
    private BreakWords() {
    }

    /** For the outcome column of a table. */
    public static String label(Break event) {
        String word = switch (event.cause()) {
            case RESTORE -> "RESTORED";
            case WIPE -> "WIPED";
            case RESTORE_OR_WIPE, INTERLUDE -> "RESTORED or WIPED";
            case SPLIT, CLONE -> "SPLIT";
            case LEFTOVER -> "NEW SETUP";
        };
        return event.isCertain() && !mayBothBeInUse(event) ? word : "possibly " + word;
    }

    /** One log is later than the other, but nothing shows that it has replaced the other. */
    private static boolean mayBothBeInUse(Break event) {
        return event.kind().isSuccession() && event.basis() == Break.Basis.UNORDERED_COPIES;
    }

    /** Such as {@code the restore at 2027-01-01 19:53:31Z}. */
    public static String name(Break event) {
        return "the " + (event.isCertain() && !mayBothBeInUse(event) ? "" : "possible ") + noun(event) + when(event);
    }

    private static String noun(Break event) {
        return switch (event.cause()) {
            case RESTORE -> "restore";
            case WIPE -> "wipe";
            case RESTORE_OR_WIPE, INTERLUDE -> "restore or wipe";
            case SPLIT, CLONE -> "split";
            case LEFTOVER -> "new setup";
        };
    }

    /** What to append to the outcome of a voter change, given the break that took it back; nothing if none did. */
    public static String undone(Optional<Break> undoing) {
        return undoing.map(event -> event.isCertain() ? ", then undone" : ", then possibly undone").orElse("");
    }

    /** What happened, without its time. */
    public static String change(Break event) {
        return switch (event.kind()) {
            case RESTORE -> "the log went back to " + backup(event);
            case WIPE -> "the log began again at offset 0";
            case RESTORE_OR_WIPE -> "the log went back";
            case SPLIT -> controllers(event) + " led a second log" + end(event);
            case CLONE -> "two logs of the same controllers";
            case INTERLUDE -> "another log was in use" + event.fork().filter(fork -> fork.offset() > 0)
                .map(fork -> ", from offset " + Names.number(fork.offset()) + " on,").orElse("") + end(event);
            case LEFTOVER -> "an unrelated log began at offset 0";
        };
    }

    /** How much was lost, such as {@code at least 82 records}; empty if that is unknown. */
    public static Optional<String> loss(Break event) {
        return event.fork().filter(fork -> event.kind().isSuccession()).map(fork -> event.reached() - fork.offset())
            .filter(count -> count > 0).map(count -> "at least " + Names.count(count, "record"));
    }

    public static String sentence(Break event) {
        return English.sentences(List.of(clause(event))) + ".";
    }

    /** The {@link #sentence}, in lower case and without its full stop. */
    public static String clause(Break event) {
        if (event.doubt() == Break.Doubt.NOT_STARTED) {
            return controllers(event) + " went back to " + backup(event)
                + ", so a start from those files can lose committed metadata";
        }
        if (event.doubt() == Break.Doubt.ONLY_ONE_NODE) {
            return controllers(event) + (event.kind().isSuccession()
                ? " went back to an earlier epoch" + when(event) + ", so the quorum may have been restored or wiped"
                : " led with its own list of voters" + when(event) + ", so the quorum may have split");
        }
        boolean formattedApart = event.kind() == Break.Kind.CLONE && event.fork().filter(fork -> fork.offset() == 0).isPresent();
        if (event.isCertain() && (formattedApart || mayBothBeInUse(event))) {
            return "two " + (formattedApart || event.kind() == Break.Kind.WIPE ? "unrelated" : "different")
                + " metadata logs have the same cluster id";
        }
        String what = switch (event.kind()) {
            case RESTORE -> when(event).strip() + ", the log went back to " + backup(event)
                + (event.fork().orElseThrow().byRecovery() ? ", in a recovery" : ", as it does after a restore from a backup");
            case WIPE -> "the log was wiped, and began again" + when(event);
            case RESTORE_OR_WIPE -> "the log was restored from a backup or wiped" + when(event);
            case SPLIT -> controllers(event) + " led a second metadata log from " + Times.second(event.time()) + end(event);
            case CLONE -> "the copies show two different metadata logs of " + controllers(event)
                + ", as when a second cluster is started from a backup";
            case INTERLUDE -> "after a " + noun(event) + when(event) + ", " + controllers(event)
                + " used another metadata log, until the earlier one was brought back at "
                + Times.second(event.during().last(), event.time());
            case LEFTOVER -> "the metadata log in " + event.sources().get(0)
                + " is left over from an earlier setup with the same cluster id";
        };
        if (!event.isCertain()) {
            return "unless a clock was set back, " + what;
        }
        return event.kind().isSuccession() ? "committed metadata was lost: " + what : what;
    }

    public static String evidence(Break event) {
        String first = event.sources().get(0);
        if (event.basis() == Break.Basis.TEXT_LOG && event.doubt() == Break.Doubt.NOT_STARTED) {
            return first + " shows a commit that the disks lack, although they were copied later";
        }
        if (event.basis() == Break.Basis.TEXT_LOG) {
            return first + (event.reached() == 0 ? " shows that election"
                : " shows it; the log had already been committed up to offset " + Names.number(event.reached()));
        }
        if (event.doubt() == Break.Doubt.NOT_STARTED) {
            return event.sources().get(1) + " shows the disk after the last record of " + first + ", but ends before it";
        }
        String clause = "the committed records of " + event.sources().get(1) + " do not continue those of " + first
            + (event.isCertain() ? "" : " in time");
        return mayBeClone(event) ? clause + "; a clone with the same addresses would look the same" : clause;
    }

    private static boolean mayBeClone(Break event) {
        return event.kind() == Break.Kind.RESTORE && event.basis() == Break.Basis.EARLIER_COPIES
            && !event.fork().orElseThrow().byRecovery();
    }

    /** Tells one generation of a cluster from the others, such as {@code , before the restore at ...}; empty if it has one. */
    public static String which(Analysis generation) {
        Generation own = Generations.of(generation);
        if (own.isSideOfSplit()) {
            Break event = own.endedBy().orElseThrow();
            return event.kind() == Break.Kind.INTERLUDE ? ", the log that began with " + name(event)
                : ", the second log of " + controllers(event);
        }
        return own.endedBy().map(end -> ", before " + name(end))
            .or(() -> Generations.beginningOf(generation).map(start -> ", since " + name(start))).orElse("");
    }

    /** For a view of one generation during a time: which of its records were lost later, and which lost ones it lacks. */
    public static List<String> notes(Analysis generation, Interval time) {
        Generation own = Generations.of(generation);
        Stream<String> ended = own.endedBy().stream().map(BreakWords::howItEnded);
        Stream<String> uncopied = generation.quorum().undoneWithoutCopy(time).stream()
            .filter(event -> Generations.lostTail(event, generation.cluster()).isEmpty())
            .map(event -> "No copy has the records that were lost in " + name(event) + ", so this answer leaves them out.");
        Stream<String> doubt = generation.lineage().doubt().filter(event -> own.endedBy().isEmpty()).stream()
            .map(event -> "Because of " + name(event) + ", the files do not show for certain which log is in use now.");
        return Stream.of(ended, uncopied, doubt).flatMap(Function.identity()).toList();
    }

    private static String howItEnded(Break end) {
        if (end.kind() == Break.Kind.INTERLUDE) {
            return "This log began with " + name(end) + ", and was given up.";
        }
        return "This is the log from before " + name(end) + end.fork()
            .map(fork -> ", which undid everything from offset " + Names.number(fork.offset()) + " on.").orElse(".");
    }

    /** @param chosen for a cluster, the name of the copy that its recovery begins with */
    public static List<String> leftOut(CaptureInput capture, Function<Analysis, Optional<String>> chosen) {
        Stream<String> generations = capture.analyses().stream().flatMap(present -> present.lineage().earlier().stream())
            .flatMap(earlier -> earlier.endedBy().stream()).map(end -> "This leaves out the log that "
                + (end.kind() == Break.Kind.INTERLUDE ? "began" : "ended") + " with " + name(end)
                + ". To go back to it, use `recover --from=" + Quote.shell(end.sources().get(0)) + "`.");
        Stream<String> tails = capture.analyses().stream().flatMap(present -> Generations.lostTails(present).entrySet().stream()
                .filter(tail -> chosen.apply(present).filter(tail.getKey().copies()::contains).isEmpty()))
            .map(tail -> "The records of " + English.and(tail.getKey().copies()) + " count as lost here, but they had been "
                + "committed before " + name(tail.getValue()) + ". To go back to them, use `recover --from="
                + Quote.shell(tail.getKey().copies().get(0)) + "`.");
        return Stream.concat(generations, tails).toList();
    }

    private static String when(Break event) {
        Interval during = event.during();
        if (event.time() < 0) {
            return " at an unknown time";
        }
        if (event.kind().isSuccession() && during.first() < during.last()) {
            return " between " + Times.second(during.first()) + " and " + Times.second(during.last(), during.first());
        }
        return " at " + Times.second(event.time());
    }

    private static String end(Break event) {
        return event.during().hasEnd() ? " until " + Times.second(event.during().last(), event.time()) + " at the latest"
            : "";
    }

    private static String backup(Break event) {
        Break.Fork fork = event.fork().orElseThrow();
        return "offset " + Names.number(fork.offset())
            + (fork.keptTime() < 0 ? "" : " (its state of " + Times.second(fork.keptTime(), event.time()) + ")");
    }

    private static String controllers(Break event) {
        return event.nodes().isEmpty() ? "a controller" : Names.nodes("controller", event.nodes());
    }
}
