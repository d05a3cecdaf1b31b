package kraftaudit.audit.views.compare;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import kraftaudit.audit.answers.BranchName;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.record.DecodedRecord;
import kraftaudit.reader.record.Decoder;
import kraftaudit.reader.record.JsonText;
import kraftaudit.reader.record.Schemas;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.copy.CopyHistory;

/**
 * Reads what branches hold after their fork.
 *
 * @param branches the main branch first; empty if there is no fork
 * @param clashes  topics that two branches created under one name, by name
 */
record Forks(List<BranchContent> branches, List<TopicClash> clashes) {
    Forks {
        branches = List.copyOf(branches);
        clashes = List.copyOf(clashes);
    }

    private static final int TOPIC = 2;
    /** Keys of notable records besides control records: brokers and controllers, topics, levels, producer id blocks. */
    private static final Set<Integer> NOTABLE = Set.of(0, 1, TOPIC, 9, 12, 15, 27, 29);
    private static final int VOTERS = -7;
    private static final int KRAFT_VERSION = -6;
    /** How many topics of each branch are kept to look for clashes. */
    private static final int TOPICS_KEPT = 100_000;

    static Forks read(CaptureHistory history, Schemas schemas) {
        // If a branch shares no offset with another, nothing shows that they part.
        List<Branch> branches = history.branches().stream().filter(branch -> !branch.apart()).toList();
        long lowest = branches.stream().flatMapToLong(b -> b.forkOffset().stream()).min().orElse(-1);
        if (lowest < 0) {
            return new Forks(List.of(), List.of());
        }
        List<Reading> readings = new ArrayList<>();
        for (Branch branch : branches) {
            Reading reading = new Reading(branch, schemas);
            reading.read(history, branch.forkOffset().orElse(lowest));
            readings.add(reading);
        }
        List<TopicClash> clashes = new ArrayList<>();
        for (int i = 0; i < readings.size(); i++) {
            for (int j = i + 1; j < readings.size(); j++) {
                clashes.addAll(readings.get(i).clashes(readings.get(j)));
            }
        }
        clashes.sort(Comparator.comparing(TopicClash::name).thenComparing(clash -> clash.one().at().offset()));
        return new Forks(readings.stream().map(reading -> reading.content(history)).toList(), clashes);
    }

    /** One branch after its fork. */
    private static final class Reading {
        private final Branch branch;
        private final Schemas schemas;
        private final Decoder decoder;
        private final DecodedRecord values = new DecodedRecord();
        private final SortedMap<String, Long> counts = new TreeMap<>();
        private final List<BranchContent.Notable> first = new ArrayList<>();
        private final List<BranchContent.Notable> further = new ArrayList<>();
        private final Map<String, TopicClash.Created> topics = new HashMap<>();
        private final List<String> unread = new ArrayList<>();
        private long left;
        private long from;
        private long next;
        private String name = "";

        Reading(Branch branch, Schemas schemas) {
            this.branch = branch;
            this.schemas = schemas;
            this.decoder = new Decoder(schemas, false);
        }

        /** Reads each offset from the copy that goes furthest among those that hold it. */
        void read(CaptureHistory history, long fork) {
            from = fork;
            next = fork;
            List<CopyHistory> copies = history.named(branch.copies()).toList();
            while (next < branch.held().endOffset()) {
                long at = next;
                Optional<CopyHistory> copy = copies.stream().filter(c -> c.held().epochAt(at).isPresent()).findFirst();
                long end = copy.map(c -> endHeld(c, at)).orElseGet(() -> nextHeld(at));
                copy.ifPresent(c -> read(c, at, end));
                next = end;
            }
        }

        private static long endHeld(CopyHistory copy, long at) {
            return copy.held().ranges().stream().filter(s -> s.baseOffset() <= at && at < s.endOffset())
                .mapToLong(s -> s.endOffset())
                .findFirst().orElse(at + 1);
        }

        private long nextHeld(long at) {
            return branch.held().ranges().stream().mapToLong(s -> s.baseOffset()).filter(base -> base > at).min()
                .orElse(branch.held().endOffset());
        }

        private void read(CopyHistory copy, long start, long end) {
            name = copy.id().name();
            next = start;
            for (Scan segment : copy.scan().segments()) {
                try {
                    Batches batches = Batches.open(segment, start, end);
                    while (batches.nextBatch()) {
                        while (batches.nextRecord()) {
                            record(batches);
                        }
                    }
                } catch (IOException unreadable) {
                    unread.add(segment.file().name() + " could not be read again");
                }
            }
        }

        private void record(Batches record) {
            if (record.offset() < next || !branch.held().has(record.offset(), record.epoch())) {
                return;
            }
            next = record.offset() + 1;
            int key = record.key();
            String type = key == Batches.NO_KEY ? "unreadable" : schemas.typeName(key).orElse("UNKNOWN_" + key);
            counts.merge(type, 1L, Long::sum);
            if (key != Batches.NO_KEY && (key < 0 || NOTABLE.contains(key))) {
                values.clear();
                if (record.decode(decoder, values) == Decoder.Outcome.DECODED) {
                    keep(record, type);
                }
            }
        }

        private void keep(Batches record, String type) {
            int key = record.key();
            if (key == TOPIC && topics.size() < TOPICS_KEPT) {
                topics.putIfAbsent(values.text(values.field(DecodedRecord.ROOT, "name")),
                    new TopicClash.Created(BranchName.of(branch),
                    name, record.at(), values.text(values.field(DecodedRecord.ROOT, "topicId"))));
            }
            List<BranchContent.Notable> list = key == VOTERS || key == KRAFT_VERSION ? first : further;
            if (list.size() < BranchContent.KEPT) {
                JsonText payload = new JsonText();
                record.decode(decoder, payload);
                list.add(new BranchContent.Notable(name, record.at(), type, payload.toString()));
            } else {
                left++;
            }
        }

        List<TopicClash> clashes(Reading other) {
            List<TopicClash> clashes = new ArrayList<>();
            topics.forEach((name, created) -> Optional.ofNullable(other.topics.get(name))
                .filter(there -> !there.topicId().equals(created.topicId()))
                .ifPresent(there -> clashes.add(new TopicClash(name, created, there))));
            return clashes;
        }

        /**
         * The status of all its records together: maybe only the beginning of a branch is proven, and nothing after a lost record
         * is committed.
         */
        private Status status(CaptureHistory history) {
            Status first = status(history, from);
            return first == Status.PROVEN && status(history, branch.held().endOffset() - 1) != Status.PROVEN ? Status.UNPROVEN
                : first;
        }

        private Status status(CaptureHistory history, long offset) {
            OptionalInt epoch = branch.held().epochAt(offset);
            return epoch.isPresent() ? history.status(offset, epoch.getAsInt()) : Status.UNPROVEN;
        }

        private long proven() {
            return branch.held().ranges().stream()
                .mapToLong(s -> Math.max(0, Math.min(s.endOffset(), branch.provenHeldEnd()) - Math.max(s.baseOffset(), from)))
                .sum();
        }

        BranchContent content(CaptureHistory history) {
            List<BranchContent.Notable> notable = new ArrayList<>(first);
            notable.addAll(further);
            int kept = Math.min(notable.size(), BranchContent.KEPT);
            int epoch = branch.held().lastEpoch().orElse(-1);
            return new BranchContent(BranchName.of(branch), from, branch.held().endOffset(), epoch, status(history), proven(),
                counts, notable.subList(0, kept), left + notable.size() - kept, unread);
        }
    }
}
