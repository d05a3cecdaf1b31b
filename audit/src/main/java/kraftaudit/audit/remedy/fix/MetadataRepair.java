package kraftaudit.audit.remedy.fix;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.replicas.BrokerCopy;

/**
 * Changes the end of one controller's metadata log. The controller is blocked before the first write, and stays so until it is
 * released. So a quorum either forms without any repaired controller, or after all of them have the same records.
 *
 * <p>The log has to be as it was planned or as it is meant to be, byte for byte. A mixture of the two is only accepted while this
 * plan blocks the controller.
 */
public final class MetadataRepair {
    /** The constant is compiled in, so that the repair needs no other class. */
    public static final String BLOCK = BrokerCopy.REPAIR_BLOCK;
    /** Stands for the file of a repair that adds nothing. */
    public static final String NO_RECORDS = "-";
    static final String FOLDER = "__cluster_metadata-0";
    private static final Pattern EPOCH = Pattern.compile("\"leaderEpoch\": *([0-9]{1,10})");

    private final LogFolder log;
    private final Writes writes;
    private final String name;
    private final Path records;
    private final long from;
    /** The new segment, which is the end of the file of records; empty if the log gets none. */
    private final Optional<Content> added;
    /** The last segment that stays, with the bytes that stay. */
    private final Content kept;
    private final long highestEpoch;
    private final Set<Content> planned;

    /** @param words {@code RECORDS ADDED KEPT HIGHEST_EPOCH PLANNED...} */
    MetadataRepair(LogDirectory directory, Writes writes, String name, List<String> words) throws IOException, Refusal {
        log = new LogFolder(directory.path().resolve(FOLDER));
        this.writes = writes;
        this.name = name;
        records = Path.of(words.get(0));
        added = Optional.of(Content.parse(words.get(1))).filter(segment -> segment.length() > 0);
        kept = Content.parse(words.get(2));
        highestEpoch = Long.parseLong(words.get(3));
        planned = Content.parse(words.subList(4, words.size()));
        from = added.isEmpty() ? 0 : records.toFile().length() - added.get().length();
        if (added.isPresent()
            && (from < 0 || !Content.of(added.get().name(), records, from, Files.size(records)).equals(added.get()))) {
            throw new Refusal(records + " is missing, or belongs to a different plan: copy the folder again");
        }
    }

    /** Whether a file of the name {@link #BLOCK} says that a recovery has put it there. One that cannot be read says nothing. */
    public static boolean isOfRecovery(Path block) {
        try {
            return LogSwap.hasWritten(block);
        } catch (IOException unreadable) {
            return false;
        }
    }

    private Path block() {
        return log.path().resolve(BLOCK);
    }

    private String notice() {
        return "kraft-audit is repairing this cluster (" + name + "). This file keeps the controller from starting.\n"
            + "Do not remove it by hand: a controller that starts too early can bring down all other nodes.\n"
            + "Go on with PLAN.md, or copy the nodes again and follow the new plan.\n";
    }

    private boolean isBlocked() throws IOException {
        return Files.exists(block()) && Files.readString(block(), StandardCharsets.ISO_8859_1).equals(notice());
    }

    /** What the repair does not touch, or only shortens. */
    private Stream<Content> staying() {
        Stream<Content> earlier = planned.stream().filter(file -> !file.isSegment() || file.name().compareTo(kept.name()) < 0);
        return Stream.concat(earlier, Stream.of(kept).filter(segment -> segment.length() > 0));
    }

    private Set<Content> finished() {
        return Stream.concat(staying(), added.stream()).collect(Collectors.toSet());
    }

    private boolean isBetween(Set<Content> found) {
        Set<Content> finished = finished();
        Set<String> names = found.stream().map(Content::name).collect(Collectors.toSet());
        return found.stream().allMatch(file -> planned.contains(file) || finished.contains(file))
            && staying().map(Content::name).allMatch(names::contains);
    }

    /** A controller notes the epoch of the repair as soon as it starts with it. */
    private void mustNotHaveRun() throws IOException, Refusal {
        Path state = log.path().resolve("quorum-state");
        Matcher epoch = EPOCH.matcher(Files.exists(state) ? Files.readString(state, StandardCharsets.ISO_8859_1) : "");
        if (epoch.find() && Long.parseLong(epoch.group(1)) > highestEpoch) {
            throw new Refusal("Kafka has run since this plan was made, so the plan no longer applies: " + Refusal.START_OVER);
        }
    }

    void mustBeFinished() throws IOException, Refusal {
        mustNotHaveRun();
        Set<Content> found = Content.ofLog(log.path());
        if (!found.equals(finished()) && !isBetween(found)) {
            throw Refusal.changed("the metadata log");
        }
        Path epochs = log.path().resolve(EpochHistory.FILE);
        if (!found.equals(finished()) || !Files.exists(epochs)
            || !Files.readString(epochs, StandardCharsets.ISO_8859_1).equals(EpochHistory.of(log))) {
            throw new Refusal("this controller is only partly repaired: run the earlier steps again");
        }
    }

    /**
     * Returns what it did, or would do.
     *
     * @param keep the folder for the records of this controller that make way
     */
    String install(Path keep, boolean dryRun) throws IOException, Refusal {
        mustNotHaveRun();
        Set<Content> found = Content.ofLog(log.path());
        if (!found.equals(planned) && !found.equals(finished()) && !(isBlocked() && isBetween(found))) {
            throw Refusal.changed("the metadata log");
        } else if (added.isEmpty() && LogSwap.isUnderWay(block())) {
            throw new Refusal("a recovery has replaced only a part of this metadata log: run that step of the recovery again");
        }
        boolean changes = !found.equals(finished());
        if (changes) {
            Writes.needRoom(log.path(), added.map(Content::length).orElse(0L));
            Writes.needRoom(keep, bytes(found) - bytes(staying().toList()));
        }
        if (dryRun) {
            return "would block this controller" + added.map(segment -> ", and add " + segment.name()).orElse("");
        }
        if (!isBlocked()) {
            writes.text(block(), notice());
        }
        if (changes) {
            makeWay(keep);
        }
        if (changes && added.isPresent()) {
            writes.copy(records, from, Files.size(records), log.path().resolve(added.get().name()));
        }
        writes.text(log.path().resolve(EpochHistory.FILE), EpochHistory.of(log));
        return "the metadata log is ready, and this controller cannot start until it is unblocked";
    }

    private static long bytes(Collection<Content> files) {
        return files.stream().mapToLong(Content::length).sum();
    }

    /** Kafka builds the indexes of the metadata log again at every start. */
    private void makeWay(Path keep) throws IOException {
        long base = LogFolder.base(Path.of(kept.name()));
        for (Path file : log.filesFrom(kept.length() > 0 ? base + 1 : base)) {
            writes.setAside(file, keep);
        }
        Path last = log.segment(base);
        if (kept.length() > 0 && Files.size(last) > kept.length()) {
            writes.copy(last, kept.length(), Files.size(last), keep.resolve(kept.name() + ".from-" + kept.length()));
            writes.truncate(last, kept.length());
        }
    }

    /** Returns what it did, or would do. */
    String release(boolean dryRun) throws IOException, Refusal {
        mustBeFinished();
        if (!Files.exists(block())) {
            return "done before: this controller can start";
        } else if (!isBlocked()) {
            throw new Refusal("a different plan has since blocked this controller: continue with that plan, or "
                + Refusal.START_OVER);
        } else if (dryRun) {
            return "would let this controller start";
        }
        writes.remove(block());
        return "this controller can start";
    }
}
