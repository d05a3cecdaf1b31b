package kraftaudit.audit.redact;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.redact.Removals.Subject;
import kraftaudit.audit.redact.Removals.Tally;
import kraftaudit.audit.report.Page;
import kraftaudit.audit.report.Style;
import kraftaudit.audit.words.Names;
import kraftaudit.reader.collect.RedactedCopy;
import kraftaudit.reader.collect.RedactedMonths;
import kraftaudit.reader.stored.RedactionMarks;

/** What a run has removed and what remains, for the screen and for the note at the top of the copy. */
public final class Summary {
    /** Of each kind. */
    private static final int ON_SCREEN = 6;

    final List<String> leftOut = new ArrayList<>();
    final List<String> unread = new ArrayList<>();
    /** Only for the screen: in the copy, they would tell which of its names is a password. */
    final List<String> alsoNames = new ArrayList<>();
    final List<Compliance.Control> notShown = new ArrayList<>();
    long damagedRegions;
    long partitionFolders;
    long textLogs;
    long maskedLines;

    private final Removals removals;
    private final RedactedMonths months;
    private final boolean hasTextLogs;

    Summary(Removals removals, RedactedMonths months, boolean hasTextLogs) {
        this.removals = removals;
        this.months = months;
        this.hasTextLogs = hasTextLogs;
    }

    /** False if the copy lacks only the values of secrets and files that are never read. No verdict depends on those. */
    boolean mayHaveLostEvidence() {
        return textLogs + damagedRegions + partitionFolders > 0 || !months.isEmpty() || !unread.isEmpty()
            || removals.tallies().stream().anyMatch(entry -> entry.getKey().kind() == Removals.Kind.UNKNOWN);
    }

    /** @param folder as the user wrote it */
    public String screen(String folder, Style style) {
        Page page = new Page(style).line(0, 0, "Wrote a redacted copy to " + folder + ". It is no backup, so keep the original.");
        write(page, ON_SCREEN);
        notShown.forEach(control -> page.blank().line(0, 2, "The copy cannot show why the original does not pass `check`, so it "
            + "will not pass either. " + result(control) + " " + control.details()));
        alsoNames.stream().distinct().forEach(sentence -> page.blank().line(0, 2, "Warning: " + sentence));
        return page.toString();
    }

    String note(String firstLine) {
        Page page = new Page(Style.PLAIN);
        write(page, Integer.MAX_VALUE);
        StringBuilder note = new StringBuilder(firstLine + "\n" + RedactedCopy.NOTICE + "\nNever start Kafka on these files.\n");
        // The details can have a length or a checksum of the original.
        notShown.forEach(control -> note.append(RedactedCopy.NOT_SHOWN).append(result(control)).append('\n'));
        return note + "\n" + page.toString().stripLeading();
    }

    private static String result(Compliance.Control control) {
        return "For the original, the control " + control.id() + " was " + control.result() + ".";
    }

    private void write(Page page, int most) {
        List<Map.Entry<Subject, Tally>> tallies = removals.tallies();
        page.heading(tallies.isEmpty() ? "No secret was found in the metadata log or the settings" : "Removed");
        for (Removals.Kind kind : Removals.Kind.values()) {
            List<Map.Entry<Subject, Tally>> own = tallies.stream().filter(entry -> entry.getKey().kind() == kind).toList();
            for (Map.Entry<Subject, Tally> entry : own.subList(0, Math.min(most, own.size()))) {
                Tally tally = entry.getValue();
                page.line(2, 6, kind.words() + ": " + entry.getKey().name() + " (" + Names.count(tally.values.size(), "value")
                    + " in " + Names.count(tally.places, "place") + ")");
                page.line(6, 6, (tally.places > 1 ? "first in " : "in ") + tally.firstPlace);
            }
            if (own.size() > most) {
                page.line(2, 2, kind.words() + ": " + (own.size() - most) + " more, which " + RedactionMarks.SUMMARY + " lists");
            }
        }
        if (tallies.stream().anyMatch(entry -> entry.getKey().kind() != Removals.Kind.UNKNOWN)) {
            page.line(2, 2, "If the original has leaked, rotate these secrets.");
        }
        List<String> omissions = omissions();
        if (!omissions.isEmpty()) {
            page.heading("Left out");
            omissions.forEach(line -> page.line(2, 6, line));
        }
        if (!months.isEmpty()) {
            page.heading("Collected months").line(2, 2, seals());
        }
        page.heading("Still in the copy").line(2, 2, "The names of hosts, topics, users, clients and files, addresses, paths, "
            + "ACLs, quotas, harmless settings, offsets and times.");
        if (hasTextLogs && textLogs > 0) {
            page.line(2, 2, Names.count(textLogs, "text log") + ", with " + Names.count(maskedLines, "line") + " masked. Free "
                + "text cannot be guaranteed to have no secret: read the logs before you hand them over, or leave them out with "
                + "--without-text-logs.");
        }
    }

    private List<String> omissions() {
        List<String> lines = new ArrayList<>();
        if (partitionFolders > 0) {
            lines.add("the messages in " + Names.count(partitionFolders, "partition folder") + "; the copy has a summary");
        }
        if (damagedRegions > 0) {
            lines.add("the bytes of " + Names.count(damagedRegions, "damaged region") + "; the damage is still visible");
        }
        if (!hasTextLogs && textLogs > 0) {
            lines.add(Names.count(textLogs, "text log"));
        }
        if (!leftOut.isEmpty()) {
            lines.add("the content of other files and folders: " + Names.some(leftOut.stream()));
        }
        if (!unread.isEmpty()) {
            lines.add("what could not be read, which the copy marks as such: " + Names.some(unread.stream()));
        }
        return lines;
    }

    private String seals() {
        String verified = Names.count(months.seals(), "seal") + " of the original " + (months.seals() == 1 ? "was" : "were")
            + " verified by hash, and the journals by length. ";
        String result = months.faults().isEmpty() ? "Nothing is missing or changed."
            : "These are missing, damaged or changed, and stay so in the copy: "
                + Names.some(months.faults().stream().map(fault -> fault.name())) + ".";
        String resealed = " The copy has new seals, so the hashes that the collectors printed do not match them.";
        return verified + result + (months.seals() == 0 ? "" : resealed);
    }
}
