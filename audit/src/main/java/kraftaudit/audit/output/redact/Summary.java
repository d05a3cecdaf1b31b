package kraftaudit.audit.output.redact;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.output.redact.Removals.Subject;
import kraftaudit.audit.output.redact.Removals.Tally;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.rules.original.OriginalControl;
import kraftaudit.reader.collect.RedactedCopy;
import kraftaudit.reader.collect.RedactedMonths;
import kraftaudit.reader.stored.RedactionMarks;

/** What a run has removed and what remains, for the screen and for the note at the top of the copy. */
public final class Summary {
    private static final int ON_SCREEN = 12;

    final List<String> leftOut = new ArrayList<>();
    final List<String> unread = new ArrayList<>();
    /** Only for the screen: in the copy, they would tell which of its names is a password. */
    final List<String> alsoNames = new ArrayList<>();
    final List<String> copiedLogs = new ArrayList<>();
    final List<String> filesWithOtherText = new ArrayList<>();
    VerdictGuard.NotShown notShown = VerdictGuard.NotShown.NOTHING;
    long damagedRegions;
    long partitionFolders;
    long unwantedLogs;
    boolean lacksTextLogs;
    boolean hasSettings;

    private final Removals removals;
    private final RedactedMonths months;

    Summary(Removals removals, RedactedMonths months) {
        this.removals = removals;
        this.months = months;
    }

    /** False if the copy lacks only secrets of the metadata log, lengths and files that are never read. No answer needs them. */
    boolean mayHaveLostEvidence() {
        boolean logsDiffer = lacksTextLogs || !copiedLogs.isEmpty();
        return logsDiffer || hasSettings || damagedRegions + partitionFolders > 0 || !months.isEmpty() || !unread.isEmpty()
            || removals.tallies().stream().anyMatch(entry -> entry.getKey().kind() == Removals.Kind.UNKNOWN);
    }

    /** @param folder as the user wrote it */
    public String screen(String folder, Style style) {
        Page page = new Page(style).line(0, 0, "Wrote a redacted copy to " + folder + ". It is no backup, so keep the original.");
        write(page, ON_SCREEN);
        if (!copiedLogs.isEmpty()) {
            page.line(2, 2, Names.count(copiedLogs.size(), "text log") + ", with only Kafka's own words, numbers and those "
                + "names.");
        }
        if (!notShown.controls().isEmpty()) {
            page.blank().line(0, 2, "The copy cannot show why the original does not pass `check`, so it will not pass either.");
            notShown.controls().stream().collect(Collectors.groupingBy(Compliance.Control::details, LinkedHashMap::new,
                Collectors.mapping(control -> control.id() + " " + control.result(), Collectors.joining(", "))))
                .forEach((details, results) -> page.line(2, 6, results + ": " + details));
        }
        alsoNames.stream().distinct().forEach(sentence -> page.blank().line(0, 2, "Warning: " + sentence));
        return page.toString();
    }

    static String head(String firstLine) {
        return firstLine + "\n" + RedactedCopy.NOTICE + "\nNever start Kafka on these files.\n";
    }

    String note(String firstLine, FinalSearch search) {
        Page page = new Page(Style.PLAIN);
        write(page, Integer.MAX_VALUE);
        if (!copiedLogs.isEmpty()) {
            page.heading("Files that were taken as text logs");
            copiedLogs.forEach(name -> page.line(2, 6, name));
        }
        StringBuilder note = new StringBuilder(head(firstLine));
        for (Compliance.Control control : notShown.controls()) {
            note.append(OriginalControl.line(control.id(), control.result() == Compliance.Result.FAIL)).append('\n');
        }
        return note + "\n" + search.withoutValues(page.toString().stripLeading());
    }

    private void write(Page page, int most) {
        List<Map.Entry<Subject, Tally>> secrets = removals.tallies().stream().filter(entry -> entry.getKey().kind().isSecret())
            .sorted(Comparator.comparing(entry -> entry.getKey().kind())).toList();
        page.heading(secrets.isEmpty() ? "No setting or record has a secret"
            : "Secrets to rotate if the original has leaked");
        for (Map.Entry<Subject, Tally> entry : secrets.subList(0, Math.min(most, secrets.size()))) {
            Tally tally = entry.getValue();
            page.line(2, 6, entry.getKey().kind().words() + ": " + entry.getKey().name() + " ("
                + Names.count(tally.values.size(), "value") + ", first in " + tally.firstPlace + ")");
        }
        if (secrets.size() > most) {
            page.line(2, 2, RedactionMarks.SUMMARY + " lists all " + secrets.size() + ".");
        }
        List<String> notSearched = new ArrayList<>();
        addList(notSearched, "Text that is not a log entry was left out unread, so look for further secrets in the original of",
            filesWithOtherText, most);
        notSearched.forEach(sentence -> page.line(2, 6, sentence));
        List<String> omissions = omissions(most);
        if (!omissions.isEmpty()) {
            page.heading("Left out");
            omissions.forEach(line -> page.line(2, 6, line));
        }
        if (!months.isEmpty()) {
            page.heading("Collected months").line(2, 2, seals());
        }
        if (notShown.lacksResults()) {
            page.heading("The copy cannot show these results of the original, so its reports repeat them");
            notShown.stored().results().forEach(result -> page.line(2, 6, result.urgency().label() + ": " + result.summary()));
            if (!notShown.commands().isEmpty()) {
                page.line(2, 6, "the exit code with --fail-on of " + String.join(", ", notShown.commands()));
            }
        }
        page.heading("Still in the copy, so keep it private").line(2, 2, "The names of hosts, topics, users, clients and files, "
            + "addresses, paths, ACLs, quotas, harmless settings, offsets and times.");
    }

    private List<String> omissions(int most) {
        List<String> omissions = new ArrayList<>();
        if (partitionFolders > 0) {
            omissions.add("the messages in " + Names.count(partitionFolders, "partition folder") + "; the copy has a summary");
        }
        if (damagedRegions > 0) {
            omissions.add("the bytes of " + Names.count(damagedRegions, "damaged region") + "; the damage is still visible");
        }
        if (unwantedLogs > 0) {
            omissions.add(Names.count(unwantedLogs, "text log"));
        }
        if (!copiedLogs.isEmpty()) {
            omissions.add("in text logs: unknown words, what plug-ins have logged, requests, and details at DEBUG and TRACE. A "
                + "secret among them is not listed above");
        }
        addList(omissions, "values that are not known to be harmless, but do not look like secrets", named(Removals.Kind.SETTING),
            most);
        addList(omissions, "unknown content", named(Removals.Kind.UNKNOWN), most);
        addList(omissions, "the content of other files and folders", leftOut, most);
        addList(omissions, "what could not be read, which the copy marks as such", unread, most);
        return omissions;
    }

    private List<String> named(Removals.Kind kind) {
        List<Subject> all = removals.tallies().stream().map(Map.Entry::getKey).toList();
        Set<String> secret = all.stream().filter(one -> one.kind().isSecret()).map(Subject::name).collect(Collectors.toSet());
        return all.stream().filter(one -> one.kind() == kind && !secret.contains(one.name())).map(Subject::name).toList();
    }

    private static void addList(List<String> omissions, String what, List<String> names, int most) {
        if (!names.isEmpty()) {
            omissions.add(what + ": " + (names.size() > most ? Names.some(names.stream()) : String.join(", ", names)));
        }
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
