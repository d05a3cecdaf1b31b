package kraftaudit.audit.cli;

import java.io.File;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.LogDirectory;

/** Keeps the last few captures, so that a test of many laws reads and replays its files once. A changed file is read again. */
final class RecentLoads implements Loader {
    private static final int KEPT = 6;

    private final Map<Question, CaptureInput> loaded = new LinkedHashMap<>();

    private record Question(Capture capture, List<Long> fileTimes, Pipe.Settings settings, boolean hashes) {
    }

    @Override
    public synchronized CaptureInput load(Capture capture, Pipe.Settings settings, CaptureLoader.Progress progress,
        boolean hashes) {
        Question question = new Question(capture, fileTimes(capture), settings, hashes);
        CaptureInput input = loaded.computeIfAbsent(question, any -> FROM_FILES.load(unowned(capture), settings, progress,
            hashes));
        if (loaded.size() > KEPT) {
            loaded.remove(loaded.keySet().iterator().next());
        }
        return input;
    }

    /** The first command closes its capture. */
    private static Capture unowned(Capture capture) {
        return new Capture(capture.directories().stream().map(one -> new LogDirectory(one.label(), unowned(one.files())))
            .toList(), unowned(capture.others()));
    }

    private static List<CapturedFile> unowned(List<CapturedFile> files) {
        return files.stream().map(file -> new CapturedFile(file.path(), file.name(), file.kind(), file.length(), file.note()))
            .toList();
    }

    private static List<Long> fileTimes(Capture capture) {
        Stream<CapturedFile> inDirectories = capture.directories().stream().flatMap(directory -> directory.files().stream());
        return Stream.concat(inDirectories, capture.others().stream())
            .map(file -> new File(file.path().toString()).lastModified()).toList();
    }
}
