package kraftaudit.audit.rules.catalogue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.reader.record.DecodedRecord;
import kraftaudit.reader.record.Decoder;
import kraftaudit.reader.record.Schemas;

/**
 * Compares two checkpoints with the same id, record by record. Each node writes its own, so the order of records, the order
 * in their lists, and the time of writing do not matter.
 */
final class CheckpointContents {
    /** ZkMigrationStateRecord. Releases up to 3.9 write it into checkpoints, later ones do not. */
    private static final int ZK_MIGRATION_STATE = 21;

    private CheckpointContents() {
    }

    /** A record that one checkpoint has more often than the other. */
    record Difference(RecordAt at, OptionalInt key, String content, boolean inFirst) {
    }

    /**
     * The first record that differs, first in the order of the second file, then in that of the first; empty if they are
     * equal.
     */
    static Optional<Difference> first(Scan one, Scan other, Schemas schemas) throws IOException {
        // A downloaded checkpoint has the same batches, so comparing those is enough.
        if (one.length() == other.length() && one.fingerprints().equals(other.fingerprints())
            || sum(one, schemas) == sum(other, schemas)) {
            return Optional.empty();
        }
        return notIn(other, counted(one, schemas), schemas, false).or(() -> again(one, other, schemas));
    }

    private static Optional<Difference> again(Scan one, Scan other, Schemas schemas) {
        try {
            return notIn(one, counted(other, schemas), schemas, true);
        } catch (IOException changed) {
            return Optional.empty();
        }
    }

    private interface Each {
        void visit(RecordAt at, OptionalInt key, String content);
    }

    private static void walk(Scan scan, Schemas schemas, Each each) throws IOException {
        Batches batches = Batches.open(scan, 0, Long.MAX_VALUE);
        Decoder decoder = new Decoder(schemas, false);
        DecodedRecord values = new DecodedRecord();
        while (batches.nextBatch()) {
            while (batches.nextRecord()) {
                if (batches.key() != ZK_MIGRATION_STATE) {
                    values.clear();
                    boolean decodes = batches.decode(decoder, values) == Decoder.Outcome.DECODED;
                    each.visit(batches.at(), batches.key() == Batches.NO_KEY ? OptionalInt.empty()
                        : OptionalInt.of(batches.key()),
                        decodes ? text(values, DecodedRecord.ROOT) : batches.length() + " bytes that no schema knows");
                }
            }
        }
    }

    private static long sum(Scan scan, Schemas schemas) throws IOException {
        long[] sum = {0};
        walk(scan, schemas, (at, key, content) -> sum[0] += mix(key, content));
        return sum[0];
    }

    private static Map<Long, Integer> counted(Scan scan, Schemas schemas) throws IOException {
        Map<Long, Integer> counts = new HashMap<>();
        walk(scan, schemas, (at, key, content) -> counts.merge(mix(key, content), 1, Integer::sum));
        return counts;
    }

    private static Optional<Difference> notIn(Scan scan, Map<Long, Integer> counts, Schemas schemas, boolean inFirst)
        throws IOException {
        List<Difference> found = new ArrayList<>();
        walk(scan, schemas, (at, key, content) -> {
            if (found.isEmpty() && counts.merge(mix(key, content), -1, Integer::sum) < 0) {
                found.add(new Difference(at, key, content, inFirst));
            }
        });
        return found.stream().findFirst();
    }

    /** The 64-bit FNV-1a hash. */
    private static long mix(OptionalInt key, String content) {
        long hash = (0xcbf29ce484222325L ^ key.orElse(-1)) * 0x100000001b3L;
        for (int i = 0; i < content.length(); i++) {
            hash = (hash ^ content.charAt(i)) * 0x100000001b3L;
        }
        return hash;
    }

    /** A value as text, with the fields of objects and the elements of lists sorted. */
    private static String text(DecodedRecord in, int value) {
        if (in.isObject(value)) {
            TreeMap<String, String> fields = new TreeMap<>();
            for (int field = in.first(value); field < in.end(value); field = in.end(field)) {
                fields.put(in.name(field), text(in, field));
            }
            return fields.toString();
        }
        if (in.isArray(value)) {
            List<String> items = new ArrayList<>();
            for (int item = in.first(value); item < in.end(value); item = in.end(item)) {
                items.add(text(in, item));
            }
            items.sort(null);
            return items.toString();
        }
        return in.text(value);
    }
}
