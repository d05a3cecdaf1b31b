package kraftaudit.reader.collect;

import java.nio.file.Path;
import java.util.Optional;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.LogDirectory;
import kraftaudit.reader.stored.RedactionMarks;

/** What the marks of {@code redact} say about a capture. */
public final class RedactedCopy {
    /** Every report on a redacted copy has this sentence. */
    public static final String NOTICE = "This is a redacted copy, not the original and no backup.";
    /** The notice in a row of a table, which can have a million of them. */
    public static final String IN_ROW = "redacted copy";
    public static final String REFUSAL = "these files are a redacted copy, which has placeholders instead of credentials; a "
        + "recovery or a repair needs the original";
    private static final String OUTDATED = " An earlier release of kraft-audit wrote it and may have left secrets in its text "
        + "logs and settings, so redact the original again.";

    private RedactedCopy() {
    }

    /** The {@link #NOTICE}, with a warning if the copy is outdated; empty for an original. */
    public static Optional<String> notice(Capture capture) {
        return capture.directories().isEmpty() ? summary(capture).map(RedactionMarks::firstLine).map(RedactedCopy::notice)
            : notice(capture.directories().get(0));
    }

    public static Optional<String> notice(LogDirectory directory) {
        return run(directory).map(RedactedCopy::notice);
    }

    private static String notice(String firstLine) {
        return RedactionMarks.isOutdated(firstLine) ? NOTICE + OUTDATED : NOTICE;
    }

    /** The finder never mixes redacted and original log directories, so the first one decides. */
    public static boolean is(Capture capture) {
        return capture.directories().isEmpty() ? summary(capture).isPresent() : is(capture.directories().get(0));
    }

    public static boolean is(LogDirectory directory) {
        return run(directory).isPresent();
    }

    /** Whether a folder is a redacted copy, or a part of one. */
    public static boolean is(Path folder) {
        return RedactionMarks.summaryAbove(folder).isPresent();
    }

    /** The summary of the run that wrote these files. It is also found if only a part of the copy was given. */
    public static Optional<Path> summary(Capture capture) {
        if (capture.directories().isEmpty()) {
            return capture.others().stream().filter(file -> !file.isUnfinishedOutput()).findFirst()
                .flatMap(file -> RedactionMarks.summaryAbove(file.path()));
        }
        LogDirectory first = capture.directories().get(0);
        return run(first).flatMap(run -> RedactionMarks.summaryAbove(first.files().get(0).path())
            .filter(summary -> RedactionMarks.firstLine(summary).equals(run)));
    }

    private static Optional<String> run(LogDirectory directory) {
        return RedactionMarks.runOf(directory.files().stream().filter(file -> file.kind().used()).map(CapturedFile::path));
    }
}
