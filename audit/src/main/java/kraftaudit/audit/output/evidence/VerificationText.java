package kraftaudit.audit.output.evidence;

import java.util.List;
import java.util.Locale;
import kraftaudit.audit.output.evidence.Difference.Part;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.print.Table;

/** The result of {@code verify} as text and as CSV. */
public final class VerificationText {
    public static final Table<Difference> TABLE = Table.of(Difference.class);

    private VerificationText() {
    }

    /** A row for each difference. */
    public static String csv(Verification result, boolean raw) {
        return TABLE.csv(CsvForm.of(raw), result.differences().stream());
    }

    public static String text(Verification result, Style style) {
        Page page = new Page(style);
        if (result.verified()) {
            page.line(Page.Mark.GOOD, "VERIFIED", 0, 2, "  The case folder is unchanged" + aboutCopies(result));
        } else {
            page.line(Page.Mark.BAD, "NOT VERIFIED", 0, 2, "  Found " + Names.count(result.differences().size(), "difference")
                + ".");
        }
        page.heading("Case folder");
        if (list(page, result, Part.CASE_FOLDER)) {
            page.line(2, 4, "All " + result.folderFiles() + " files are as the manifest lists them, and none was added.");
        }
        result.audited().ifPresent(time -> page.line(2, 4, "According to the manifest, the audit began at " + time + "."));
        result.manifestSha256().ifPresent(hash -> page.line(2, 4, "SHA-256 of manifest.json: " + hash));
        if (!result.manifestHashGiven() && result.manifestSha256().isPresent()) {
            page.line(2, 4, "Someone who rewrites a file can rewrite the manifest too. To rule that out, compare this hash with "
                + "the one noted at the audit, or give that one with --manifest-sha256.");
        }
        page.heading("Evidence");
        evidence(page, result);
        return page.toString();
    }

    private static void evidence(Page page, Verification result) {
        if (!result.evidenceChecked()) {
            page.line(2, 4, result.audited().isPresent() ? "Not checked. To check it, name the copies after the case folder."
                : "Not checked, as there is no manifest to compare it with.");
            return;
        }
        list(page, result, Part.EVIDENCE);
        page.line(2, 4, "Compared " + Names.count(result.hashedFiles(), "file") + " by SHA-256.");
        if (result.measuredFiles() > 0) {
            page.line(2, 4, "Compared " + Names.count(result.measuredFiles(), "more file") + " in partition folders by length, "
                + "and the last " + (PartitionFiles.HASHED_TAIL >> 10) + " KiB of each newest segment by SHA-256.");
        }
        if (result.unrecordedFiles() > 0) {
            page.line(2, 4, "Could not compare " + Names.count(result.unrecordedFiles(), "file")
                + ": the manifest lists only the folders or archives that hold them.");
        }
    }

    /** Returns whether there was nothing to list. */
    private static boolean list(Page page, Verification result, Part part) {
        List<Difference> differences = result.differences().stream().filter(difference -> difference.part() == part).toList();
        for (Difference difference : differences) {
            page.line(2, 6, difference.change().name().toLowerCase(Locale.ROOT) + ": " + difference.name()
                + (difference.detail().isEmpty() ? "" : " (" + difference.detail() + ")"));
        }
        return differences.isEmpty();
    }

    /** Says no more than was compared. */
    private static String aboutCopies(Verification result) {
        if (!result.evidenceChecked()) {
            return ".";
        }
        if (result.unrecordedFiles() > 0) {
            return ", and so are the copies as far as it recorded them. " + Names.count(result.unrecordedFiles(), "file")
                + " could not be compared.";
        }
        return result.measuredFiles() == 0 ? ", and the copies are the evidence that was audited."
            : ", and the copies match the evidence that was audited. Topic data was compared only by its length and its end.";
    }
}
