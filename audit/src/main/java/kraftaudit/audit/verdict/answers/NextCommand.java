package kraftaudit.audit.verdict.answers;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.print.Quote;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.rules.Family;
import kraftaudit.audit.rules.Finding;

/**
 * The command that shows more about a finding, ready for a shell.
 *
 * @param name    of the command, such as {@code dump}
 * @param operand what comes after the PATHs, such as a locator; may be empty
 */
public record NextCommand(String name, String operand) {
    /** Stands for the PATHs in a report that is read elsewhere. */
    public static final String COPIES = Action.COPIES;

    private static final Pattern ON_COPIES = Pattern.compile("^" + Action.PROGRAM + "( [a-z]+ )" + COPIES);

    /** The command that shows the place of a finding, or else explains its rule. */
    public static NextCommand of(Finding finding) {
        Family family = finding.rule().family();
        if (family == Family.R || family == Family.F && finding.where().offset().isPresent() && !finding.where().byPlace()) {
            // Records that are missing or differ show only beside the other copies.
            return new NextCommand("compare", "");
        }
        Locator place = Locator.of(finding.where());
        return place.copy().isEmpty() || place.isEmpty() ? new NextCommand("explain", finding.ruleId())
            : new NextCommand("dump", place.text());
    }

    /** The whole line. */
    public String line(String paths) {
        return tool(paths) + " " + name + (name.equals("explain") ? "" : " " + paths)
            + (operand.isEmpty() ? "" : " " + quotedOperand(paths, File.separatorChar == '\\'));
    }

    /** A report that is read elsewhere, such as a case folder, has the same bytes on every system. */
    String quotedOperand(String paths, boolean windows) {
        return quoted(operand, windows && !isPlaceholder(paths));
    }

    /** Whether a command of a plan runs this tool on the audited PATHs. */
    public static boolean needsPaths(String command) {
        return ON_COPIES.matcher(command).lookingAt();
    }

    /** A command of a plan, with the tool and the PATHs as they were typed. */
    public static String filled(String command, String paths) {
        // The command knows better which nodes will be stopped by then, and these options could contradict it.
        String given = command.contains(" --stopped") ? paths.replaceAll(" --(stopped|running)(=[0-9,]+)?(?= --|$)", "") : paths;
        return ON_COPIES.matcher(command).replaceFirst(found -> Matcher.quoteReplacement(tool(paths) + found.group(1) + given));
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
