package kraftaudit.audit.remedy.fix;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The edits of files and folders in a log directory. */
final class Edits {
    private Edits() {
    }

    /** @param shape empty unless the edit is about a partition folder that stood still when it was copied */
    record Expected(Optional<FolderShape> shape) {
        boolean isAt(Path path) throws IOException {
            return Preview.isThere(path) && (shape.isEmpty() || shape.get().fits(path));
        }

        void mustBeAt(Path path, Preview disk) throws IOException, Refusal {
            disk.mustExist(path);
            if (shape.isPresent() && !isAt(path)) {
                throw Refusal.changed(path.toString());
            }
        }
    }

    /**
     * Moves a file or folder out of the log directory.
     *
     * @param leaving its name while it is copied to another file system, so that Kafka never loads half of it
     */
    record Aside(Path source, Path target, Path leaving, Expected expected) implements Edit {
        @Override
        public boolean isDone(Preview disk) throws IOException {
            return !Preview.isThere(leaving) && (!Preview.isThere(source) || disk.isMadeAgain(source)) && expected.isAt(target);
        }

        @Override
        public void check(Preview disk) throws IOException, Refusal {
            if (!Preview.isThere(leaving)) {
                expected.mustBeAt(source, disk);
                disk.mustBeFree(target);
            }
            disk.move(Preview.isThere(leaving) ? leaving : source, target);
            disk.set(source, false);
        }

        @Override
        public void apply(Writes writes) throws IOException {
            if (!Preview.isThere(leaving)) {
                try {
                    writes.move(source, target);
                    return;
                } catch (AtomicMoveNotSupportedException otherFileSystem) {
                    writes.move(source, leaving);
                }
            }
            Trees.move(leaving, target, writes);
        }

        @Override
        public String intention() {
            return "move " + source + " to " + target;
        }
    }

    record Copy(Path source, Path target, Expected expected) implements Edit {
        @Override
        public boolean isDone(Preview disk) throws IOException {
            return expected.isAt(target) && Trees.isIn(source, target);
        }

        @Override
        public void check(Preview disk) throws IOException, Refusal {
            expected.mustBeAt(source, disk);
            disk.mustBeFree(target);
            disk.write(target, Trees.bytes(source));
        }

        @Override
        public void apply(Writes writes) throws IOException {
            Trees.copy(source, Writes.unfinished(target), writes);
            writes.move(Writes.unfinished(target), target);
        }

        @Override
        public boolean changesStart() {
            return false;
        }

        @Override
        public String intention() {
            return "copy " + source + " to " + target;
        }
    }

    /** Moves the offset and time indexes of a folder away. Kafka builds them again. */
    record Indexes(Path folder, Path target) implements Edit {
        private List<Path> indexes() throws IOException {
            return Trees.entries(folder).stream().filter(file -> file.toString().matches("(?s).*\\.(time)?index")).toList();
        }

        @Override
        public boolean isDone(Preview disk) throws IOException {
            return Files.isDirectory(folder) && indexes().isEmpty();
        }

        @Override
        public void check(Preview disk) throws IOException, Refusal {
            disk.mustExist(folder);
            for (Path index : indexes()) {
                disk.move(index, target);
            }
        }

        @Override
        public void apply(Writes writes) throws IOException {
            for (Path index : indexes()) {
                writes.setAside(index, target);
            }
        }

        @Override
        public boolean changesStart() {
            return false;
        }

        @Override
        public boolean isWithin(Path other) {
            return folder.equals(other);
        }

        @Override
        public String intention() {
            return "move the indexes of " + folder + " to " + target;
        }
    }

    record Rename(Path from, Path to, Expected expected) implements Edit {
        @Override
        public boolean isDone(Preview disk) throws IOException {
            return !Preview.isThere(from) && expected.isAt(to);
        }

        @Override
        public void check(Preview disk) throws IOException, Refusal {
            expected.mustBeAt(from, disk);
            disk.mustBeFree(to);
            disk.set(from, false);
            disk.set(to, true);
        }

        @Override
        public void apply(Writes writes) throws IOException {
            writes.move(from, to);
        }

        @Override
        public boolean makes(Path path) {
            return path.equals(to);
        }

        @Override
        public String intention() {
            return "rename " + from + " to " + to.getFileName();
        }
    }

    /** @param former gets what the file held before */
    record Write(Path file, String text, Path former) implements Edit {
        @Override
        public boolean isDone(Preview disk) throws IOException {
            return Files.isRegularFile(file) && Arrays.equals(Files.readAllBytes(file), text.getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public void check(Preview disk) throws IOException, Refusal {
            disk.mustExist(file.getParent());
            disk.write(file, text.length());
            if (Files.exists(file)) {
                disk.write(former, Files.size(file));
            }
        }

        @Override
        public void apply(Writes writes) throws IOException {
            if (Files.exists(file)) {
                writes.copy(file, Writes.nameFor(file, former.getParent()));
            }
            writes.text(file, text);
        }

        @Override
        public boolean isWithin(Path folder) {
            return file.startsWith(folder);
        }

        @Override
        public String intention() {
            return "write " + file;
        }
    }
}
