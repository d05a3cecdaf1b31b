package kraftaudit.reader.collect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import kraftaudit.reader.stored.StoredFiles;

/**
 * What a collector's folder says about the collector. Only small files are read, and no segment.
 *
 * @param deleted the copies that a journal lists and that are gone, such as {@code 2026-10/node1/TIME}
 */
public record FolderStatus(Path folder, LastRound round, List<Journal.Gap> gaps, List<Journal.Damage> damage,
    List<String> deleted, Optional<Seal.Link> lastSeal) {
    /** The status of a folder, or of the collectors' folders that lie side by side in it. Never empty. */
    public static List<FolderStatus> in(Path given, Instant now) {
        List<Path> folders = List.of(given);
        try {
            List<Path> inside = Months.folders(given).stream().filter(folder -> !Sources.isOfSystem(folder)).toList();
            if (!isOfCollector(given) && inside.stream().anyMatch(FolderStatus::isOfCollector)) {
                folders = inside;
            }
        } catch (IOException failure) {
            return List.of(failed(given, Notice.failure(given, failure).text(), now));
        }
        return folders.stream().map(folder -> of(folder, now)).toList();
    }

    /** Where the collector remembers its nodes and their text logs. */
    public Path statusFile() {
        return folder.resolve(StoredFiles.COLLECTOR_WORK_FOLDER).resolve(LastRound.FILE);
    }

    private static boolean isOfCollector(Path folder) {
        try {
            return Files.exists(folder.resolve(StoredFiles.COLLECTOR_WORK_FOLDER)) || !Months.in(folder).isEmpty();
        } catch (IOException unreadable) {
            return false;
        }
    }

    private static FolderStatus of(Path folder, Instant now) {
        try {
            Path saved = folder.resolve(StoredFiles.COLLECTOR_WORK_FOLDER).resolve(LastRound.FILE);
            Optional<LastRound> round = Files.notExists(saved) ? fromNotes(folder) : LastRound.of(Destination.properties(saved));
            if (round.isEmpty()) {
                return failed(folder, Files.exists(saved) ? saved + " is damaged; a running collector writes it again"
                    : "no collector has finished a round in this folder; give the folder of collect --into", now);
            }
            List<Journal.Gap> gaps = new ArrayList<>();
            List<Journal.Damage> damage = new ArrayList<>();
            List<String> deleted = new ArrayList<>();
            List<Seal.Link> seals = new ArrayList<>(Sealer.lastSaved(folder).stream().toList());
            for (YearMonth month : Months.in(folder)) {
                Journal journal = Journal.read(folder.resolve(month.toString()));
                gaps.addAll(journal.gaps());
                damage.addAll(journal.damage());
                journal.copies().stream().map(copy -> month + "/" + copy.name())
                    .filter(name -> Files.notExists(folder.resolve(name))).forEach(deleted::add);
                seals.addAll(journal.seals());
            }
            return new FolderStatus(folder, round.get(), gaps, damage, deleted,
                seals.stream().max(Comparator.comparing(Seal.Link::month)));
        } catch (IOException failure) {
            return failed(folder, Notice.failure(folder, failure).text(), now);
        }
    }

    /** When the collector last brought a copy up to date. */
    static Optional<Instant> lastRound(Path folder) throws IOException {
        return fromNotes(folder).map(LastRound::time);
    }

    /** For a folder of release 0.3.0, or one that was copied without its work folder. */
    private static Optional<LastRound> fromNotes(Path folder) throws IOException {
        for (YearMonth month : Months.in(folder).descendingSet()) {
            SortedMap<String, LastRound.Node> nodes = new TreeMap<>();
            for (Path copy : Months.copies(folder.resolve(month.toString()))) {
                CollectedNotes.nodeOf(copy).ifPresent(node -> nodes.merge(node.name(), node,
                    BinaryOperator.maxBy(Comparator.comparing(any -> any.goodRound().orElseThrow()))));
            }
            Optional<Instant> last = nodes.values().stream().flatMap(node -> node.goodRound().stream()).max(Instant::compareTo);
            if (last.isPresent()) {
                return Optional.of(new LastRound(last.get(), false, Optional.empty(), List.copyOf(nodes.values())));
            }
        }
        return Optional.empty();
    }

    private static FolderStatus failed(Path folder, String why, Instant now) {
        LastRound.Node node = LastRound.Node.unseen("", "").after(Optional.of(new Notice(Notice.Kind.FAILURE, why)), now);
        return new FolderStatus(folder, new LastRound(now, false, Optional.empty(), List.of(node)), List.of(), List.of(),
            List.of(), Optional.empty());
    }
}
