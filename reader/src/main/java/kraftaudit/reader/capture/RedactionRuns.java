package kraftaudit.reader.capture;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.reader.stored.RedactionMarks;

/** A redacted log has other bytes than its original, or than a copy from another run. Together they would look like a split. */
final class RedactionRuns {
    private RedactionRuns() {
    }

    /** Says why these directories cannot be read together; empty if they can. */
    static Optional<String> conflict(List<LogDirectory> directories) {
        List<Optional<String>> runs = directories.stream().map(RedactionRuns::runOf).toList();
        for (int i = 1; i < runs.size(); i++) {
            if (!runs.get(i).equals(runs.get(0))) {
                String first = directories.get(0).label();
                String other = directories.get(i).label();
                if (runs.get(0).isPresent() && runs.get(i).isPresent()) {
                    return Optional.of(first + " and " + other + " were redacted separately, so their records cannot be "
                        + "compared; redact all nodes in one run");
                }
                return Optional.of(runs.get(0).isPresent() ? mixed(first, other) : mixed(other, first));
            }
        }
        return Optional.empty();
    }

    /** Refuses what a killed run has left. It can lack files, and the results that only the original shows. */
    static Optional<String> unfinished(List<LogDirectory> directories, List<CapturedFile> others) {
        Optional<String> ofNote = directories.stream().findFirst().flatMap(RedactionRuns::runOf);
        if (!directories.isEmpty() && ofNote.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> ofSummary = (directories.isEmpty() ? others : directories.get(0).files()).stream()
            .filter(file -> !file.isUnfinishedOutput()).findFirst().flatMap(file -> RedactionMarks.summaryAbove(file.path()))
            .map(RedactionMarks::firstLine);
        return Stream.concat(ofNote.stream(), ofSummary.stream()).filter(RedactionMarks::isUnfinished).findFirst()
            .map(line -> "these files are an unfinished redacted copy, which can lack evidence and have secrets; delete them, "
                + "and run redact again");
    }

    private static String mixed(String redacted, String original) {
        return redacted + " is a redacted copy and " + original + " is not, so their records cannot be compared; give only the "
            + "originals or only the redacted copies";
    }

    private static Optional<String> runOf(LogDirectory directory) {
        return RedactionMarks.runOf(directory.files().stream().filter(file -> file.kind().used()).map(CapturedFile::path));
    }
}
