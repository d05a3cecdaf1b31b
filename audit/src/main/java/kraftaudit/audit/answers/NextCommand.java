package kraftaudit.audit.answers;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.audit.Family;
import kraftaudit.audit.Finding;
import kraftaudit.audit.Locator;
import kraftaudit.audit.quote.Quote;
import kraftaudit.audit.start.UpgradeChecks;

/**
 * The command that shows more about a finding, ready for a shell.
 *
 * @param name    of the command, such as {@code dump}
 * @param operand what comes after the PATHs, such as a locator; may be empty
 */
public record NextCommand(String name, String operand) {
    /** Stands for the PATHs in a report that is read elsewhere. */
    public static final String COPIES = "COPIES";

    /** Shows partitions that had no leader. */
    public static final NextCommand OUTAGES = new NextCommand("changes", "--outages");

    /** Rules whose findings are easiest to understand by comparing the copies. */
    private static final Set<String> COMPARED =
        Set.of("C03", "C11", "E02", "E12", "F03", "F04", "F05", "F10", "F13", "F14", "O01",
        "R01", "R02", "R05", "R06", "R07", "R08", "V10");

    public static NextCommand of(Finding finding) {
        if (finding.rule().family() == Family.N && !finding.ruleId().equals(UpgradeChecks.RULE)) {
            return new NextCommand("partitions", "");
        }
        if (COMPARED.contains(finding.ruleId())) {
            return new NextCommand("compare", "");
        }
        Locator place = Locator.of(finding.where());
        return place.copy().isEmpty() || place.isEmpty() ? new NextCommand("explain", finding.ruleId())
            : new NextCommand("dump", place.text());
    }

    /** The whole line. */
    public String line(String paths) {
        return tool(paths) + " " + name + (name.equals("explain") ? "" : " " + paths)
            + (operand.isEmpty() ? "" : " " + quoted(operand));
    }

    /** The tool as it was started, so that its advice can be pasted; its own name in reports that are read elsewhere. */
    public static String tool(String paths) {
        String started = System.getenv("KRAFT_AUDIT_NAME");
        return started == null || started.isBlank() || isPlaceholder(paths) ? "kraft-audit" : quoted(started);
    }

    /** PATHs, quoted for a shell; {@link #COPIES} if they cannot be typed, or not read again. */
    public static String paths(List<Path> paths) {
        boolean typed = !paths.isEmpty() && paths.stream().map(Path::toString)
            .allMatch(path -> !path.equals("-") && path.codePoints().noneMatch(Character::isISOControl));
        return typed ? paths.stream().map(path -> quoted(path.toString().replaceFirst("^[-@]", "./$0")))
            .collect(Collectors.joining(" ")) : COPIES;
    }

    /** PATHs and the words of the options that they were read with: without these, another command could answer otherwise. */
    public static String paths(List<Path> paths, List<String> options) {
        return paths(paths) + options.stream().map(word -> " " + quoted(word)).collect(Collectors.joining());
    }

    /** Whether the PATHs are only {@link #COPIES}, with any options. */
    public static boolean isPlaceholder(String paths) {
        return paths.equals(COPIES) || paths.startsWith(COPIES + " --");
    }

    private static String quoted(String word) {
        return quoted(word, File.separatorChar == '\\');
    }

    /** For the shell of the system: on Windows, a single quote would be part of the name, and a name never has double ones. */
    static String quoted(String word, boolean windows) {
        if (windows) {
            // No quoting keeps these as text in both cmd and PowerShell.
            String safe = Quote.visible(word).replaceAll("[$`%!\"\u201c-\u201e]", "?");
            return word.matches("[A-Za-z0-9_.:/\\\\-]+") ? word : '"' + safe + '"';
        }
        return Quote.shell(word);
    }
}
