package kraftaudit.audit.views.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.copies.Recovery;
import kraftaudit.audit.facts.words.StallWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.views.audit.Words;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.branch.Series;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.quorum.watermark.ChangeVerdicts;
import kraftaudit.replay.quorum.watermark.Stall;

/** Which copy to recover from, why, and what each choice would lose. */
final class RecoveryText {
    private RecoveryText() {
    }

    static void render(Page page, Comparison comparison) {
        Recovery recovery = comparison.recovery();
        page.heading("Which copy to recover from");
        if (recovery.best().isEmpty()) {
            page.line(2, 4, "No copy holds a record or a checkpoint.");
            return;
        }
        Recovery.Ranked best = recovery.best().get();
        page.line(best.holdsProven() || recovery.advantage().isPresent() ? Page.Mark.GOOD : Page.Mark.BAD, best.copy(), 2, 4,
            recommended(recovery, best, comparison.cluster().series()));
        proven(page, recovery, best, comparison.cluster());
        voters(page, recovery, comparison.cluster());
        if (comparison.cluster().conflict()) {
            page.line(Page.Mark.BAD, "CONFLICT", 2, 4, ": Both branches have committed records, so every choice loses some "
                + "of them. The quorum was split, or files were edited or formatted again.");
        }
        recovery.rest().ifPresent(rest -> rest(page, rest));
        givenUp(page, comparison, best);
        recovery.ranking().stream().filter(Recovery.Ranked::longerButOlder)
            .forEach(copy -> longerButOlder(page, comparison, copy, best));
        page.blank();
        ranking(page, comparison);
    }

    /** After a split, the operator may keep either side that has committed records. */
    private static void longerButOlder(Page page, Comparison comparison, Recovery.Ranked copy, Recovery.Ranked best) {
        String text = copy.copy() + " has a longer log (" + copy.endOffset() + "), but its epoch " + copy.lastEpoch()
            + " is older than epoch " + best.lastEpoch() + " of " + best.copy() + ".";
        boolean isOtherSide = comparison.cluster().conflict() && comparison.branches().stream()
            .filter(content -> content.proven() > 0).map(content -> content.branch().copies())
            .anyMatch(copies -> copies.contains(copy.copy()) && !copies.contains(best.copy()));
        if (isOtherSide) {
            page.line(2, 4, text + " Choose it only if you want to keep its side of the split.");
        } else if (comparison.recovery().holdersOfUndone(best.copy()).contains(copy.copy())) {
            page.line(2, 4, text + " Choose it only if you want to go back to the log from before the restore.");
        } else {
            page.line(Page.Mark.BAD, "WRONG CHOICE", 2, 4, ": " + text + " As in an election, the epoch counts first.");
        }
    }

    private static String recommended(Recovery recovery, Recovery.Ranked best, Series series) {
        Recovery.Ranked ahead = recovery.ranking().get(0);
        String text = " ends at offset " + best.endOffset() + " in epoch " + best.lastEpoch() + ". ";
        if (recovery.advantage().isPresent()) {
            text += English.sentences(List.of(recovery.advantage().get())) + ".";
        } else if (ahead.copy().equals(best.copy())) {
            text += "No copy has a later epoch, or a longer log in that epoch.";
        } else {
            text += ahead.copy() + " goes on to offset " + ahead.endOffset() + " in epoch " + ahead.lastEpoch() + ", but "
                + (!series.isCurrent(ahead.copy()) ? "is from an earlier capture."
                    : ahead.holdsProven() ? "its node is not a voter." : "lacks committed records.");
        }
        if (best.role() == Recovery.Role.OBSERVER) {
            text += " Its node is not a controller, but `kraft-audit recover` writes log directories for controllers from it.";
        }
        List<String> equals = recovery.equals();
        return equals.isEmpty() ? text : text + " " + English.and(equals) + (equals.size() == 1 ? " is"
            : " are") + " equally good.";
    }

    private static void proven(Page page, Recovery recovery, Recovery.Ranked best, CaptureHistory cluster) {
        if (recovery.provenEnd() == 0) {
            page.line(2, 4, "The files do not show which records were committed, so every copy may lack some.");
        } else if (best.holdsProven()) {
            String ofRestore = recovery.undone().isEmpty() ? "" : " in the restored log";
            OptionalLong waiting = ChangeVerdicts.waitingFrom(cluster);
            String extent = waiting.isEmpty() ? ", up to high watermark " + recovery.provenEnd() + "."
                : ", and those from offset " + waiting.getAsLong() + " on, which wait behind a voter change.";
            page.line(2, 4, "It holds every record known to be committed"
                + (cluster.conflict() ? " on the main branch" : ofRestore) + extent
                + (best.dead() > 0 ? " It diverges from the main branch at offset " + best.deadFrom().orElse(0) + "." : ""));
        } else if (recovery.advantage().isEmpty()) {
            page.line(Page.Mark.BAD, "INCOMPLETE", 2, 4, ": No copy holds every record known to be committed. This one lacks "
                + lacks(best, cluster) + ".");
        }
    }

    private static void voters(Page page, Recovery recovery, CaptureHistory cluster) {
        Optional<VoterSet> set = recovery.lastProven().flatMap(VoterSpan::voters);
        if (set.isEmpty()) {
            page.line(2, 4, "The committed voters are not known, and so neither is whether a majority of them was copied.");
            return;
        }
        String here = recovery.missing().isEmpty() ? "Each has a copy here."
            : "There are copies of " + recovery.present().size() + " of the " + set.get().voters().size() + " (missing: "
                + ids(recovery.missing()) + "), and a majority is " + set.get().majority() + ".";
        ChangeVerdicts.ongoingStall(cluster).filter(Stall::isFinal)
            .ifPresent(stalled -> page.line(2, 4, StallWords.sentences(stalled)));
        boolean waits = ChangeVerdicts.waitingFrom(cluster).isPresent();
        page.line(2, 4, (waits ? "Voters after that change: " : "Last committed voters: ") + Words.ids(set.get()) + ". " + here
            + (recovery.majorityHere() ? "" : " A voter that was not copied may hold committed records that no copy has."));
    }

    private static String ids(List<Voter> voters) {
        return voters.stream().map(v -> v.id() + (v.directoryId().isZero() ? "" : " " + v.directoryId()))
            .collect(Collectors.joining(", "));
    }

    private static void rest(Page page, Recovery.Rest rest) {
        page.line(Page.Mark.ODD, "ONLY HOLDER", 2, 4, ": No voter's copy has offsets " + rest.from() + " to " + (rest.to() - 1)
            + (rest.epoch().isPresent() ? " (up to epoch " + rest.epoch().getAsInt() + ")" : "") + ". They are only in "
            + English.and(rest.copies()) + ", which no voters record here names. " + (rest.provenEnd() > rest.from()
                ? "Those below " + rest.provenEnd() + " were committed, so the voters lost them."
                : "The end of an observer's log does not prove that they were committed."));
    }

    /** Recovering from the recommended copy gives up the branches that it is not on. */
    private static void givenUp(Page page, Comparison comparison, Recovery.Ranked best) {
        for (BranchContent content : comparison.branches()) {
            if (!content.branch().copies().contains(best.copy()) && content.records() > 0) {
                List<String> changes = content.notable().stream().filter(n -> n.type().equals("KRAFT_VOTERS"))
                    .map(n -> Long.toString(n.at().offset())).toList();
                page.line(2, 4, "Recovering from it discards " + English.count(content.records(), "record") + " of "
                    + CompareText.names(content.branch().copies()) + ", from offset " + content.from() + " on"
                    + (changes.isEmpty() ? "" : ", including the voter change at " + English.and(changes)) + ". "
                    + status(content, comparison.recovery()));
            }
        }
    }

    private static String status(BranchContent content, Recovery recovery) {
        if (recovery.undone().stream().anyMatch(tail -> tail.copies().equals(content.branch().copies()))) {
            return "That branch has records that had been committed before a restore undid them.";
        }
        return switch (content.status()) {
            case LOST -> "That branch is lost: the quorum committed other records in its place.";
            case UNPROVEN -> content.proven() == 0 ? "It is not known whether that branch was committed."
                : "That branch was committed up to high watermark " + (content.from() + content.proven())
                    + ", and the rest of it may be committed too.";
            case PROVEN -> "That branch was committed.";
        };
    }

    // ---- the ranking ----

    private static void ranking(Page page, Comparison comparison) {
        Recovery recovery = comparison.recovery();
        CaptureHistory cluster = comparison.cluster();
        boolean all = cluster.conflict() || !cluster.series().isCurrent(recovery.recommended().orElseThrow());
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("copy", "role", "last epoch", "log end", "recovering from it would lose"));
        recovery.ranking().stream().filter(copy -> all || cluster.series().isCurrent(copy.copy())).forEach(copy -> rows.add(
            List.of(copy.copy(), role(copy.role()), copy.lastEpoch() < 0 ? "none" : Integer.toString(copy.lastEpoch()),
            Long.toString(copy.endOffset()), loss(copy, comparison))));
        page.table(2, rows);
        Words.earlierCopies(cluster).filter(earlier -> !all)
            .ifPresent(earlier -> page.line(2, 4, "Not listed: " + earlier + ". --format csv ranks all."));
    }

    private static String role(Recovery.Role role) {
        return switch (role) {
            case VOTER -> "voter";
            case OTHER_VOTER -> "former or proposed voter";
            case OBSERVER -> "observer";
            case UNKNOWN -> "unknown";
        };
    }

    private static String loss(Recovery.Ranked copy, Comparison comparison) {
        Recovery recovery = comparison.recovery();
        CaptureHistory cluster = comparison.cluster();
        List<String> parts = new ArrayList<>();
        if (!copy.holdsProven()) {
            parts.add(lacks(copy, cluster));
        }
        if (copy.lacksUnproven() > 0) {
            parts.add(English.count(copy.lacksUnproven(), "possibly committed record"));
        }
        if (cluster.conflict() && copy.dead() == 0) {
            parts.add("what the other branch committed");
        }
        if (!recovery.holdersOfUndone(copy.copy()).isEmpty()) {
            parts.add("the committed records that the restore undid");
        }
        if (comparison.hasNoDefault()) {
            parts.add("the messages that only the other side has");
        }
        if (parts.isEmpty()) {
            parts.add("nothing that another copy holds");
        }
        String remarks = "";
        if (copy.dead() > 0) {
            remarks += ". It would keep " + English.count(copy.dead(), "record") + " that the main branch does not have";
        }
        if (copy.brokenAt().isPresent()) {
            remarks += ". Its log is broken at " + copy.brokenAt().getAsLong() + ", and a restart would drop what follows";
        }
        return English.and(parts) + remarks + (remarks.isEmpty() ? "" : ".");
    }

    private static String lacks(Recovery.Ranked copy, CaptureHistory cluster) {
        List<String> parts = new ArrayList<>();
        if (copy.lacksProven() > 0) {
            parts.add((copy.atLeast() ? "at least " : "") + English.count(copy.lacksProven(), StallWords.provenRecord(cluster))
                + " from offset " + copy.provenFrom().orElse(0) + " on");
        }
        if (copy.missingStart().isPresent()) {
            parts.add("the state below its log start, from " + copy.missingStart().getAsLong() + " on");
        }
        return String.join(" and ", parts);
    }
}
