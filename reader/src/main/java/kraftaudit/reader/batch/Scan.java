package kraftaudit.reader.batch;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.Place;
import kraftaudit.reader.event.Remark;

/**
 * The result of one pass over a segment or checkpoint. The constructor checks that the regions cover the file without gaps or
 * overlaps.
 *
 * @param file         the file
 * @param length       bytes scanned
 * @param regions      in the order of the file, covering {@code [0, length)}
 * @param events       in the order of the file
 * @param remarks      in the order of the file, only the first ones of each kind
 * @param remarkCounts number of remarks of each kind, kept or not
 * @param recordCounts number of records by key, as in {@code Schemas}: data records by api key, control records by
 *                     {@code -1 - type}
 * @param fingerprints for comparing the sound batches with those of another copy
 */
public record Scan(CapturedFile file, long length, List<Region> regions, List<Event> events, List<Remark> remarks,
    Map<Remark.Kind, Long> remarkCounts, SortedMap<Integer, Long> recordCounts, Fingerprints fingerprints) {
    public Scan {
        regions = List.copyOf(regions);
        events = List.copyOf(events);
        remarks = List.copyOf(remarks);
        remarkCounts = remarkCounts.isEmpty() ? Map.of() : Map.copyOf(new EnumMap<>(remarkCounts));
        recordCounts = new TreeMap<>(recordCounts);
        long next = 0;
        for (Region region : regions) {
            if (region.position() != next || region.length() < 1) {
                throw new IllegalArgumentException(file.name() + ": region at " + region.position() + " where " + next
                    + " is next");
            }
            next += region.length();
        }
        if (next != length) {
            throw new IllegalArgumentException(file.name() + ": regions end at " + next + ", the file at " + length);
        }
    }

    /** Hashes only the file; its contents can be large. */
    @Override
    public int hashCode() {
        return file.hashCode();
    }

    /** The regions that have sound batches. */
    public List<Run> runs() {
        return regions.stream().filter(Run.class::isInstance).map(Run.class::cast).toList();
    }

    /** The place of a region in this file. */
    public Place place(Region region) {
        return new Place(file.name(), region.position(), region.length());
    }
}
