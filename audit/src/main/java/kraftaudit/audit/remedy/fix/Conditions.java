package kraftaudit.audit.remedy.fix;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** What has to hold before a change, as edits that write nothing. */
final class Conditions {
    private Conditions() {
    }

    interface Condition extends Edit {
        @Override
        default boolean isDone(Preview disk) {
            return true;
        }

        @Override
        default void apply(Writes writes) {
        }

        @Override
        default boolean changesStart() {
            return false;
        }

        @Override
        default String intention() {
            return "";
        }
    }

    /** A folder may have taken messages since it was copied. */
    record Empty(Path folder) implements Condition {
        @Override
        public void check(Preview disk) throws IOException, Refusal {
            if (!new LogFolder(folder).isEmpty()) {
                throw new Refusal(folder.getFileName() + " is not empty");
            }
        }
    }

    record Present(Path folder) implements Condition {
        @Override
        public void check(Preview disk) throws Refusal {
            if (!Files.isDirectory(folder)) {
                throw new Refusal(folder + " is gone");
            }
        }
    }

    /** The log start goes by the partition's name, so it can be that of another folder. Kafka deletes what lies below it. */
    record StartsAt(Path directory, String partition, long start) implements Condition {
        @Override
        public void check(Preview disk) throws IOException, Refusal {
            Path starts = directory.resolve("log-start-offset-checkpoint");
            String lines = Files.exists(starts) ? new String(Files.readAllBytes(starts), StandardCharsets.UTF_8) : "";
            if (lines.lines().map(line -> line.strip().split("\\s+")).anyMatch(this::cuts)) {
                throw new Refusal("Kafka would truncate " + partition + " at its log start: set that to 0 in "
                    + starts.getFileName());
            }
        }

        private boolean cuts(String[] words) {
            return words.length == 3 && partition.equals(words[0] + "-" + words[1]) && words[2].matches("[0-9]{1,18}")
                && Long.parseLong(words[2]) > start;
        }
    }
}
