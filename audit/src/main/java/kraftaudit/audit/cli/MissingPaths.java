package kraftaudit.audit.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.print.Suggestions;

/** Suggests the file or folder that a mistyped path may mean. */
final class MissingPaths {
    private static final String MISSING = ": no such file or folder";

    private MissingPaths() {
    }

    /** Adds the suggestion to a line that reports a missing PATH, and leaves any other line as it is. */
    static String withHint(String problem) {
        if (!problem.endsWith(MISSING)) {
            return problem;
        }
        Path missing = Path.of(problem.substring(0, problem.length() - MISSING.length()));
        List<String> meant = similar(missing).stream().map(Path::toString).toList();
        return meant.isEmpty() ? problem : problem + "; did you mean " + String.join(" or ", meant) + "?";
    }

    /** Existing paths that differ in the first name that does not exist. */
    private static List<Path> similar(Path missing) {
        Path wrong = missing;
        while (wrong.getParent() != null && !Files.exists(wrong.getParent())) {
            wrong = wrong.getParent();
        }
        Path parent = wrong.toAbsolutePath().getParent();
        String[] siblings = parent == null ? null : parent.toFile().list();
        if (siblings == null) {
            return List.of();
        }
        String name = wrong.getFileName().toString();
        List<String> withExtension = Stream.of(siblings).filter(sibling -> sibling.startsWith(name + ".")).sorted().toList();
        List<String> names = withExtension.size() == 1 ? withExtension : Suggestions.near(name, List.of(siblings));
        Path rest = wrong.relativize(missing);
        return names.stream().map(wrong::resolveSibling).map(folder -> folder.resolve(rest)).filter(Files::exists).toList();
    }
}
