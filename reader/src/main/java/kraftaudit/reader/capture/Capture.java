package kraftaudit.reader.capture;

import java.util.List;
import java.util.stream.Stream;

/**
 * What was found under the given PATHs, before any file is read.
 *
 * @param directories every log directory that has at least one file the audit uses, sorted by label
 * @param others      files seen outside those directories, sorted by name
 */
public record Capture(List<LogDirectory> directories, List<CapturedFile> others) {
    public Capture {
        directories = List.copyOf(directories);
        others = List.copyOf(others);
    }

    /** The files of the log directories, and then the others. */
    public List<CapturedFile> files() {
        return Stream.concat(directories.stream().flatMap(directory -> directory.files().stream()), others.stream()).toList();
    }

    /** The text logs in and beside the log directories, sorted by name. */
    public List<CapturedFile> textLogs() {
        return files().stream().filter(file -> file.kind() == FileKind.TEXT_LOG).sorted(CaptureFinder.BY_NAME).toList();
    }
}
