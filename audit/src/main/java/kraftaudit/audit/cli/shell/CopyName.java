package kraftaudit.audit.cli.shell;

import java.io.File;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.branch.Series;
import kraftaudit.replay.copy.CopyHistory;

/** Finds the copy that somebody means by a name or a path. */
public final class CopyName {
    private CopyName() {
    }

    /** The name of the one copy that fits; otherwise the text itself, for the caller to refuse. */
    public static String of(String text, CaptureHistory cluster) {
        Series series = cluster.series();
        return Stream.<Predicate<CopyHistory>>of(copy -> copy.id().name().equals(text), copy -> liesIn(copy, text),
                copy -> cluster.copy(text).orElse(null) == copy,
                copy -> text.equals("node" + copy.id().nodeId().orElse(-1)) && !series.isEarlier(copy.id().name()),
                copy -> copy.id().name().equalsIgnoreCase(text), copy -> isLabelled(copy, text))
            .map(fits -> cluster.copies().stream().filter(fits).toList()).filter(found -> !found.isEmpty()).findFirst()
            .filter(found -> found.size() == 1).map(found -> found.get(0).id().name()).orElse(text);
    }

    private static boolean liesIn(CopyHistory copy, String text) {
        try {
            Path real = Path.of(text).toRealPath();
            return !text.isBlank() && copy.scan().directory().files().stream().anyMatch(file -> file.path().startsWith(real));
        } catch (IOException | InvalidPathException noPath) {
            return false;
        }
    }

    /** A label begins below the PATH, so the path of an archive ends with the beginning of the labels in it. */
    private static boolean isLabelled(CopyHistory copy, String text) {
        String path = text.replace('\\', '/').replaceFirst("/+$", "") + "/";
        String label = copy.id().label() + "/";
        return label.startsWith(path) || new File(text).isFile() && IntStream.range(0, label.length())
            .anyMatch(end -> label.charAt(end) == '/' && path.endsWith("/" + label.substring(0, end + 1)));
    }
}
