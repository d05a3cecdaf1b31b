package kraftaudit.replay.textlog.lives;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.replay.cluster.TextLogs;

/** Keeps a README that quotes a log out of the nodes' histories. Its lines can be from any cluster and any time. */
final class Quotations {
    private static final Pattern DOCUMENT = Pattern.compile("(?is).*\\.(md|rst|adoc)|(.*/)?readme[^/]*");

    private Quotations() {
    }

    /** A document counts if there is nothing else, or if it names a cluster id that the other files have. */
    static List<ScannedFile> setAside(List<ScannedFile> files, NodeFolders folders) {
        if (files.stream().allMatch(Quotations::isDocument) && folders.all().isEmpty()) {
            return files;
        }
        Set<String> known = Stream.concat(folders.all().stream().flatMap(node -> node.clusterId().stream()),
            files.stream().filter(file -> !isDocument(file)).flatMap(Quotations::clusters)).collect(Collectors.toSet());
        return files.stream().map(file -> isDocument(file) && clusters(file).noneMatch(known::contains) ? unused(file) : file)
            .toList();
    }

    private static boolean isDocument(ScannedFile file) {
        return DOCUMENT.matcher(file.read.name()).matches();
    }

    private static Stream<String> clusters(ScannedFile file) {
        return file.runs.stream().map(run -> run.cluster).filter(Objects::nonNull);
    }

    /** Either way, it is listed as not examined. */
    private static ScannedFile unused(ScannedFile file) {
        TextLogs.FileRead read = new TextLogs.FileRead(file.read.name(), file.read.lines(), file.read.notUnderstood(),
                file.read.shortened(), file.read.overLimit(), file.read.failure(), 0, Optional.empty(), Optional.empty(), false);
        return read.hasMuchUnread() ? new ScannedFile(read, List.of(), false)
            : LogScanner.unreadable(file.read.name(), "it is a document, and nothing ties its log lines to these nodes");
    }
}
