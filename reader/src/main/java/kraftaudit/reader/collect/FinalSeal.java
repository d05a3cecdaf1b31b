package kraftaudit.reader.collect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Seals the last months of a collector whose controller has died or was retired. It reads none of Kafka's files. */
public final class FinalSeal {
    private FinalSeal() {
    }

    /** Returns the hashes of the new seals, or the hash of the last one if nothing was left to seal. */
    public static List<Notice> of(Path folder, Instant now) throws IOException, Collector.Refused {
        if (!Files.isDirectory(folder) || Months.in(folder).isEmpty()) {
            throw new Collector.Refused(folder + " has no collected month; give the folder of one collector");
        }
        Path root = folder.toRealPath();
        List<Notice> notices = new ArrayList<>();
        // A seal is small, and may use the reserve.
        try (Destination destination = new Destination(root, new Space(root, Optional.of(0L)))) {
            if (!destination.tryLock()) {
                throw new Collector.Refused("a collector is still writing to " + folder + "; stop it first");
            }
            Sealer sealer = new Sealer(destination, notices::add);
            sealer.sealAll(now);
            sealer.announce();
        }
        return notices.stream().distinct().toList();
    }
}
