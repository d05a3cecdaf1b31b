package kraftaudit.audit.cli.shell;

import java.io.File;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;

/** Finds the copy that somebody means by a name or a path. */
public final class CopyName {
    private CopyName() {
    }

    /** The name of the one copy that fits. The names in the reports come before those of folders, in whichever history. */
    public static Optional<String> of(String text, List<CaptureHistory> clusters) {
        return Stream.<BiPredicate<CaptureHistory, CopyHistory>>of((_, copy) -> copy.id().name().equals(text),
                (_, copy) -> liesIn(copy, text), (cluster, copy) -> cluster.copy(text).orElse(null) == copy,
                (cluster, copy) -> text.equals("node" + copy.id().nodeId().orElse(-1))
                    && !cluster.series().isEarlier(copy.id().name()),
                (_, copy) -> copy.id().name().equalsIgnoreCase(text), (_, copy) -> isLabelled(copy, text))
            .map(fits -> clusters.stream().flatMap(cluster -> cluster.copies().stream().filter(copy -> fits.test(cluster, copy)))
                .toList()).filter(found -> !found.isEmpty()).findFirst()
            .filter(found -> found.size() == 1).map(found -> found.getFirst().id().name());
    }

    /** A warning if the text is the name of one copy, and also that of a folder with another. */
    public static List<String> clashes(String text, List<CaptureHistory> clusters) {
        List<CopyHistory> all = clusters.stream().flatMap(cluster -> cluster.copies().stream()).toList();
        return all.stream().filter(named -> named.id().name().equals(text) && !isLabelled(named, text))
            .flatMap(named -> all.stream().filter(other -> isLabelled(other, text)).limit(1)
                .map(other -> "--from=" + text + " means the copy in " + named.id().label() + ", which is named after its node "
                    + "id. The copy in " + other.id().label() + " is named " + other.id().name() + ".")).toList();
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
