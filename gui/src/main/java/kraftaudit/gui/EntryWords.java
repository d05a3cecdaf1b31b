package kraftaudit.gui;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.audit.views.audit.VoterChangesText;
import kraftaudit.audit.views.timeline.ClusterLanes;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Takeover;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Status;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.quorum.changes.Transition;
import kraftaudit.replay.quorum.changes.VoterDifference;

/**
 * The two lines of an entry in the list.
 *
 * @param what what happened
 * @param when when, where and by whom; empty for a heading or a folder
 */
record EntryWords(String what, String when) {
    static EntryWords of(Entry entry) {
        if (entry instanceof Entry.Diagnosed diagnosed) {
            Diagnosis diagnosis = diagnosed.diagnosis();
            return new EntryWords(diagnosis.summary(), line(diagnosis.time().orElse(-1), "").strip());
        }
        if (entry instanceof Entry.Found found) {
            Finding finding = found.finding();
            Locator at = Locator.of(finding.where());
            return new EntryWords(capital(finding.message()), line(finding.where().timestamp().orElse(-1),
                finding.ruleId() + "  " + (at.isEmpty() ? finding.where().copy() : at.text())));
        }
        if (entry instanceof Entry.Changed changed) {
            Transition change = changed.change();
            return new EntryWords(what(change), line(change.appended().timestamp(), "offset " + Names.number(change.offset())
                + (change.leader().isPresent() ? "  leader " + change.leader().getAsInt() : "")));
        }
        if (entry instanceof Entry.Happened happened) {
            Incident incident = happened.incident();
            return new EntryWords(English.sentences(List.of(IncidentWords.summary(incident))),
                Times.second(incident.began())
                + (incident.lasts() ? ", ongoing" : ", over after " + IncidentWords.duration(incident))
                + (incident.status() != Status.UNPROVEN ? "" : ", " + word(incident.status())));
        }
        if (entry instanceof Entry.Led led) {
            Takeover takeover = led.takeover();
            Item item = takeover.item();
            String after = takeover.silence().isEmpty() ? ""
                : " after " + ClusterLanes.duration(takeover.silence().getAsLong()) + " without records";
            return new EntryWords("Controller " + takeover.leader() + " took over" + after,
                line(item.timestampFrom(), "offset " + Names.number(item.offsetFrom()) + "  epoch " + takeover.epoch()));
        }
        if (entry instanceof Entry.Doubt doubt) {
            return new EntryWords(doubt.outcome().rule().title() + "? " + capital(doubt.outcome().undecided()),
                doubt.outcome().rule().id());
        }
        if (entry instanceof Entry.Noted noted) {
            return new EntryWords(noted.note().text(), "at high watermark " + Names.number(noted.note().offset()));
        }
        if (entry instanceof Entry.Folder folder) {
            return new EntryWords((folder.open() ? "▾ " : "▸ ") + folder.text(), "");
        }
        return new EntryWords(entry instanceof Entry.Heading heading ? heading.text() : ((Entry.Overview) entry).text(), "");
    }

    private static String line(long time, String rest) {
        return Digits.clock(time).isEmpty() ? rest : Times.second(time) + "  " + rest;
    }

    /** Starts a sentence with a capital letter, but leaves names such as {@code node1} as they are. */
    static String capital(String words) {
        return words.matches("(?s)[a-z]+ .*") ? words.substring(0, 1).toUpperCase(Locale.ROOT) + words.substring(1)
            : words;
    }

    /** Such as {@code Controller 3 became a voter} and {@code Adding controller 4 was lost}. */
    private static String what(Transition change) {
        if (!(change.change() instanceof Transition.Voters voters) || voters.difference().isEmpty()) {
            return capital(VoterChangesText.what(change.change())) + ending(change.status());
        }
        VoterDifference difference = voters.difference().get();
        boolean only = difference.replaced().isEmpty() && difference.endpoints().isEmpty() && difference.ranges().isEmpty();
        if (only && difference.removed().isEmpty() && !difference.added().isEmpty()) {
            return change.status() == Status.PROVEN ? controllers("Controller", difference.added())
                + (difference.added().size() == 1 ? " became a voter" : " became voters")
                : "Adding " + controllers("controller", difference.added()) + ending(change.status());
        }
        if (only && difference.added().isEmpty() && !difference.removed().isEmpty()) {
            return change.status() == Status.PROVEN ? controllers("Controller", difference.removed()) + " left the voters"
                : "Removing " + controllers("controller", difference.removed()) + ending(change.status());
        }
        return capital(VoterChangesText.what(change.change())) + ending(change.status());
    }

    private static String ending(Status status) {
        return switch (status) {
            case PROVEN -> "";
            case UNPROVEN -> ": " + word(status);
            case LOST -> " was lost";
        };
    }

    /** The word for a commit status everywhere in the window. */
    static String word(Status status) {
        return status == Status.UNPROVEN ? "not proven" : status.name().toLowerCase(Locale.ROOT);
    }

    private static String controllers(String one, List<Voter> voters) {
        return one + (voters.size() == 1 ? " " : "s ")
            + voters.stream().map(voter -> Integer.toString(voter.id())).collect(Collectors.joining(", "));
    }
}
