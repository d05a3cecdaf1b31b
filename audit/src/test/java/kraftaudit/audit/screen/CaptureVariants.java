package kraftaudit.audit.screen;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.reader.ArchiveRefused;

/** Checks the screens of one capture: with each option, without one node and without one kind of file. */
public final class CaptureVariants {
    private static final List<List<String>> OPTIONS = List.of(List.of("--stopped"), List.of("--running"));
    private static final List<Removal> KINDS = List.of(
        new Removal("text-logs", "(.*/)?(logs/.*|[a-z][^/]*\\.log[^/]*)"),
        new Removal("settings", "(.*/)?(?!meta\\.)[^/]*\\.(properties|ya?ml|env)"),
        new Removal("partitions",
            "(.*/)?(?!__cluster_metadata)[^/]+-\\d+/(\\d{20}\\..*|partition.metadata|leader-epoch-checkpoint)"),
        new Removal("segments", ".*/\\d{20}\\.log"),
        new Removal("checkpoints", ".*\\.checkpoint"),
        new Removal("quorum-state", ".*/quorum-state"));

    private CaptureVariants() {
    }

    /** @param pattern matches the paths of the files that are left out */
    private record Removal(String name, String pattern) {
    }

    /**
     * The seed chooses the node, the kind of file, and the option for each of these two.
     *
     * @param work an empty folder on the same file system
     */
    public static List<String> violations(Path capture, long seed, Path work) throws IOException, ArchiveRefused {
        List<String> found = new ArrayList<>();
        List<Screen> wholes = new ArrayList<>();
        for (List<String> options : OPTIONS) {
            Screen.of(List.of(capture), options).ifPresent(wholes::add);
        }
        wholes.forEach(whole -> ScreenRules.check(whole).forEach(one -> found.add("whole " + whole.options() + " " + one)));
        AuditedFixtures.of(capture).ifPresent(plain -> wholes.add(0, plain));
        List<String> files = files(capture);
        Random random = new Random(seed * 31 + files.hashCode());
        List<Removal> kinds = KINDS.stream().filter(kind -> files.stream().anyMatch(file -> file.matches(kind.pattern())))
            .toList();
        for (List<Removal> choices : List.of(nodes(files), kinds)) {
            if (choices.isEmpty() || wholes.isEmpty()) {
                continue;
            }
            Removal removal = choices.get(random.nextInt(choices.size()));
            Screen whole = wholes.get(random.nextInt(wholes.size()));
            Path folder = link(capture, files, removal, work);
            Screen.of(List.of(folder), whole.options()).stream().flatMap(part -> ScreenRules.check(part, whole).stream())
                .forEach(one -> found.add(folder.getFileName() + " " + whole.options() + " " + one));
        }
        return found;
    }

    /** One folder for each node, with the files of all others. */
    static List<Path> withoutEachNode(Path capture, Path work) throws IOException {
        List<String> files = files(capture);
        List<Path> folders = new ArrayList<>();
        for (Removal node : nodes(files)) {
            folders.add(link(capture, files, node, work));
        }
        return folders;
    }

    private static Path link(Path capture, List<String> files, Removal removal, Path work) throws IOException {
        Path folder = Files.createDirectories(work.resolve("without-" + removal.name()));
        for (String file : files.stream().filter(Pattern.compile(removal.pattern()).asMatchPredicate().negate()).toList()) {
            Files.createDirectories(folder.resolve(file).getParent());
            Files.createLink(folder.resolve(file), capture.resolve(file));
        }
        return folder;
    }

    private static List<String> files(Path capture) throws IOException {
        try (Stream<Path> all = Files.walk(capture)) {
            return all.filter(Files::isRegularFile).map(file -> capture.relativize(file).toString().replace(File.separatorChar,
                '/'))
                .sorted().toList();
        }
    }

    /** The folder of a node is the first one on a path whose name ends with a number. */
    private static List<Removal> nodes(List<String> files) {
        return files.stream().map(Pattern.compile("(?:^|/)([a-z]+-?\\d+)(/.*meta\\.properties|\\.t[a-z.]+)$")::matcher)
            .filter(Matcher::find)
            .map(node -> node.group(1)).distinct().map(node -> new Removal(node, "(.*/)?" + node + "[/.].*")).toList();
    }
}
