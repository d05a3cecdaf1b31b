package kraftaudit.gui.widgets;

import java.util.List;
import java.util.Locale;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.account.SpanWords;
import kraftaudit.audit.facts.voters.Standing;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.lanes.ClusterLanes;
import kraftaudit.audit.views.timeline.lanes.Takeover;
import kraftaudit.gui.explore.ChangeEntry;
import kraftaudit.replay.Status;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.quorum.QuorumAnswer;

/**
 * The two lines of an entry in the list.
 *
 * @param what what happened
 * @param when when, where and by whom; empty for a heading or a folder
 */
public record EntryWords(String what, String when) {
    public static EntryWords of(Entry entry) {
        return switch (entry) {
            case Entry.Diagnosed(Diagnosis diagnosis) ->
                new EntryWords(diagnosis.summary(), line(diagnosis.time().orElse(-1), "").strip());
            case Entry.Found found -> of(found.finding());
            case Entry.Changed changed -> new EntryWords(changed.figure().title(), line(changed.mark().timestampFrom(),
                changed.mark().locator().isEmpty() ? "" : "offset " + Names.number(changed.mark().offsetFrom())));
            case Entry.Happened happened -> of(happened);
            case Entry.Accounted(IncidentAccount incident, String headline) ->
                new EntryWords(headline, SpanWords.period(incident.span()));
            case Entry.Led led -> of(led.takeover());
            case Entry.Doubt doubt -> new EntryWords(doubt.outcome().rule().title() + "? " + capital(doubt.outcome().undecided()),
                doubt.outcome().rule().id());
            case Entry.Noted noted ->
                new EntryWords(noted.note().text(), "at " + Digits.inFull(noted.note().at()));
            case Entry.Folder folder -> new EntryWords((folder.open() ? "▾ " : "▸ ") + folder.text(), "");
            case Entry.Heading heading -> new EntryWords(heading.text(), "");
            case Entry.Overview overview -> new EntryWords(overview.text(), "");
        };
    }

    private static EntryWords of(Finding finding) {
        Locator at = Locator.of(finding.where());
        return new EntryWords(capital(finding.message()), line(finding.where().timestamp().orElse(-1),
            finding.ruleId() + "  " + (at.isEmpty() ? finding.where().copy() : at.text())));
    }

    private static EntryWords of(Entry.Happened entry) {
        Incident incident = entry.incident();
        return new EntryWords(English.sentences(List.of(entry.summary())), Times.second(entry.began())
            + (incident.lasts() ? ", ongoing" : ", over after " + IncidentWords.duration(incident))
            + (incident.status() != Status.UNPROVEN ? "" : ", " + Names.status(incident.status())));
    }

    private static EntryWords of(Takeover takeover) {
        Item item = takeover.item();
        String after = takeover.silence().isEmpty() ? ""
            : " after " + ClusterLanes.duration(takeover.silence().getAsLong()) + " without records";
        return new EntryWords("Controller " + takeover.leader() + " took over" + after,
            line(item.timestampFrom(), "offset " + Names.number(item.offsetFrom()) + "  epoch " + takeover.epoch()));
    }

    private static String line(long time, String rest) {
        return Digits.clock(time).isEmpty() ? rest : Times.second(time) + "  " + rest;
    }

    /** Starts a sentence with a capital letter, but leaves names such as {@code node1} as they are. */
    public static String capital(String words) {
        return words.matches("(?s)[a-z]+ .*") ? words.substring(0, 1).toUpperCase(Locale.ROOT) + words.substring(1)
            : words;
    }

    /** The status of a change. Where no proof decides it, the high watermark at the end still can. */
    public static String status(ChangeEntry change, QuorumAnswer present) {
        long offset = change.at().offset();
        if (!change.aside() && present.stall().filter(stall -> offset >= stall.record().offset()).isPresent()) {
            return Standing.STALLED.word();
        }
        boolean isPassed = !change.aside() && offset < present.highWatermark().atLeast();
        return isPassed && change.status() == Status.UNPROVEN ? "committed" : Names.status(change.status());
    }
}
