package kraftaudit.audit.facts;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileState;
import kraftaudit.reader.capture.Hashes;

/**
 * The state of a capture's files before and after they were read, so that files that changed in between can be reported.
 *
 * @param files  the files that were checked
 * @param before one state for each file
 * @param after  one state for each file
 */
public record Witnessed(List<CapturedFile> files, List<FileState> before, List<FileState> after) {
    /** The files that have changed, in their order, each with a clause that says what is different. */
    public Map<CapturedFile, String> changed() {
        Map<CapturedFile, String> changed = new LinkedHashMap<>();
        for (int i = 0; i < files.size(); i++) {
            Optional<String> difference = before.get(i).difference(after.get(i));
            if (difference.isPresent()) {
                changed.put(files.get(i), difference.get());
            }
        }
        return changed;
    }

    /**
     * The first look. {@link Look#again} must follow.
     *
     * @param hashes whether hashes are computed while reading. Then every file seen is checked, otherwise only the files that
     *               are used
     */
    static Look look(Capture capture, boolean hashes) {
        List<CapturedFile> files = capture.files().stream().filter(file -> hashes || file.kind().used()).toList();
        return new Look(files, files.stream().map(file -> hashes ? FileState.marked(file.path()) : FileState.of(file.path()))
            .toList());
    }

    /** The files and their state before reading. */
    record Look(List<CapturedFile> files, List<FileState> before) {
        /** The regular files among them, without folders and links. */
        List<CapturedFile> regularFiles() {
            return IntStream.range(0, files.size()).filter(i -> before.get(i).problem().isEmpty()).mapToObj(files::get).toList();
        }

        /**
         * The second look.
         *
         * @param hashes those that were computed while reading
         * @param hashed receives the number of bytes hashed again, for files that have changed or may have
         */
        Witnessed again(Optional<Hashes> hashes, LongConsumer hashed) {
            if (hashes.isEmpty()) {
                return new Witnessed(files, before, files.stream().map(file -> FileState.of(file.path())).toList());
            }
            List<FileState> read = IntStream.range(0, files.size()).mapToObj(i -> read(files.get(i), before.get(i), hashes.get()))
                .toList();
            List<FileState> after = IntStream.range(0, files.size()).parallel()
                .mapToObj(i -> read.get(i).later(files.get(i).path(), hashed)).toList();
            return new Witnessed(files, read, after);
        }

        private static FileState read(CapturedFile file, FileState before, Hashes hashes) {
            return before.problem().isEmpty() ? hashes.problem(file).map(FileState::unknown)
                .orElseGet(() -> before.with(hashes.of(file))) : before;
        }
    }
}
