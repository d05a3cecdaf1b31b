package kraftaudit.audit.verdict.compliance;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Witnessed;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.verdict.table.Extent;
import kraftaudit.audit.verdict.table.Extents;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.reader.batch.Region;
import kraftaudit.reader.batch.Run;
import kraftaudit.reader.batch.Zeros;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.collect.CollectedNotes;
import kraftaudit.reader.collect.Inventory;
import kraftaudit.reader.collect.NewestRecord;
import kraftaudit.reader.collect.RedactedCopy;
import kraftaudit.reader.collect.Seal;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.MissingRecords;
import kraftaudit.replay.copy.order.CopyDates;

/** The part of {@code files-intact} that asks whether everything that the collectors stored is still there. */
final class CollectedEvidence {
    /** The notes of a growing copy can be copied this much later than its segments. */
    private static final Duration COPYING = Duration.ofMinutes(10);
    private static final NextStep RESTORE = NextStep.of("Copy the whole month again, from the collector's own folder or from a "
        + "backup. What is missing may be the only record of a lost voter change.");

    private final CaptureHistory cluster;
    private final FileExtents files;
    private final Inventory inventory;
    private final Capture capture;

    /** The inventories of a cluster, by the files that were seen. The window asks again for each period. */
    private record Inventories(Map<Witnessed, Inventory> byFiles) {
    }

    CollectedEvidence(AuditReport report, Analysis analysis, FileExtents files) throws IOException {
        cluster = analysis.cluster();
        this.files = files;
        capture = report.capture();
        Map<Witnessed, Inventory> known = analysis.derived(Inventories.class,
            any -> new Inventories(Collections.synchronizedMap(new IdentityHashMap<>()))).byFiles();
        if (!known.containsKey(report.files())) {
            known.put(report.files(), takeInventory(report, cluster));
        }
        inventory = known.get(report.files());
    }

    private static Inventory takeInventory(AuditReport report, CaptureHistory cluster) throws IOException {
        Map<Path, String> hashes = new HashMap<>();
        for (int i = 0; i < report.files().files().size(); i++) {
            Path file = report.files().files().get(i).path();
            report.files().before().get(i).sha256().ifPresent(hash -> hashes.put(file, hash));
        }
        return new Inventory(report.capture(), cluster.copies().stream().map(CopyHistory::scan).toList(), hashes);
    }

    List<Ruling> objections(Extents log) throws IOException {
        List<Ruling> objections = new ArrayList<>();
        for (Inventory.Fault fault : inventory.faults()) {
            Extent from = fault.span().first() == Long.MIN_VALUE ? Extent.ALWAYS : log.at(fault.span().first());
            Extent until = fault.span().last() == Long.MAX_VALUE ? Extent.ALWAYS : log.at(fault.span().last());
            objections.add(Judgement.incomplete(sentence(fault), RESTORE)
                .shownBy(fault.kind() == Inventory.Kind.DAMAGED ? fault.name() : fault.name() + ", by " + fault.shownBy())
                .during(from.through(until)));
        }
        for (CopyHistory copy : cluster.copies()) {
            String label = copy.id().label();
            if (inventory.faults().stream().noneMatch(fault -> fault.name().startsWith(label + "/")) && isCutShort(copy)) {
                objections.add(Judgement.incomplete("The copy " + label + " has lost its last records.", RESTORE)
                    .shownBy(label + " ends at offset " + Names.number(copy.held().endOffset()) + ", but more was collected")
                    .during(files.ofCopy(copy.id().name())));
            }
        }
        return objections;
    }

    /** Whether a segment of this copy was lost or cut after it was collected. A hole in it is then no fault of the node. */
    boolean hasLostPart(String copy) {
        return cluster.copy(copy).map(one -> one.id().label() + "/").filter(folder -> inventory.faults().stream()
            .filter(fault -> fault.kind() == Inventory.Kind.FILE_GONE || fault.kind() == Inventory.Kind.SHORTER)
            .anyMatch(fault -> fault.name().startsWith(folder) && fault.name().endsWith(".log"))).isPresent();
    }

    private static String sentence(Inventory.Fault fault) {
        return switch (fault.kind()) {
            case COPY_GONE -> "The collected copy " + fault.name() + " is missing.";
            case FILE_GONE -> "The collected file " + fault.name() + " is missing.";
            case SHORTER -> "The file " + fault.name() + " is shorter than when it was collected.";
            case CHANGED -> "The file " + fault.name() + " has changed since its month was sealed.";
            case UNREADABLE -> "The sealed file " + fault.name() + " could not be read.";
            case DAMAGED -> "The collector's list " + fault.name() + " is damaged.";
            case MONTH_GONE -> "The month " + fault.name() + " is missing.";
        };
    }

    /** Release 0.3.0 did not note where a copy ends, but it never stored half a batch in an excerpt. */
    private static boolean isCutShort(CopyHistory copy) throws IOException {
        Optional<NewestRecord> noted = CollectedNotes.newestRecord(copy.scan());
        Optional<NewestRecord> lacking = noted.filter(record -> record.offset() >= copy.held().endOffset());
        if (isExcerpt(copy)) {
            return noted.isPresent() ? lacking.isPresent() : MissingRecords.torn(copy).isPresent() && !endsWithZeros(copy);
        }
        Instant lastWritten = Instant.ofEpochMilli(CopyDates.lastWritten(copy).orElse(0));
        return lacking.filter(record -> record.time().isAfter(lastWritten.plus(COPYING))).isPresent();
    }

    private static boolean isExcerpt(CopyHistory copy) {
        return CollectedNotes.followedSince(copy.scan()).isPresent() && CollectedNotes.isExcerpt(copy.id().label());
    }

    private static boolean endsWithZeros(CopyHistory copy) {
        List<Region> rest = copy.scan().segments().stream().flatMap(segment -> segment.regions().stream())
            .dropWhile(Run.class::isInstance).toList();
        return !rest.isEmpty() && rest.stream().allMatch(Zeros.class::isInstance);
    }

    /** Whether the copy ends with zeros that Kafka cut off, as it does after a power loss, and the node's log went on. */
    boolean hasZerosThatKafkaCut(CopyHistory copy) {
        return isExcerpt(copy) && !copy.held().isEmpty() && endsWithZeros(copy)
            && FileExtents.laterCopies(copy, cluster).anyMatch(later -> later.held().endOffset() >= copy.held().endOffset());
    }

    /** Sentences for a period that has passed. */
    List<String> remarks(QuorumTable period) {
        List<String> sentences = new ArrayList<>(RedactedCopy.notice(capture).stream().toList());
        long from = period.coverage().from();
        long until = period.coverage().inclusive(period.coverage().until());
        List<Seal> seals = inventory.seals(from, until);
        if (!seals.isEmpty()) {
            sentences.add("The hashes of the sealed files match " + Names.count(seals.size(), "seal") + ".");
        }
        List<String> late = seals.stream().filter(Seal::isLate).map(seal -> seal.month().toString()).distinct().sorted().toList();
        if (!late.isEmpty()) {
            sentences.add(Names.some(late.stream()) + (late.size() == 1 ? " was" : " were")
                + " sealed late, and a seal shows no change from before it was made.");
        }
        List<String> added = inventory.added(from, until);
        if (!added.isEmpty()) {
            sentences.add(Names.some(added.stream()) + Names.verb(added.size(), "is", "are") + " in a sealed month, but not in "
                + "its seal.");
        }
        List<String> unsealed = inventory.unsealed(from, until);
        if (!unsealed.isEmpty()) {
            sentences.add(Names.some(unsealed.stream()) + Names.verb(unsealed.size(), "has", "have") + " no seal.");
        }
        cluster.copies().stream().filter(this::hasZerosThatKafkaCut).map(copy -> copy.id().name())
            .filter(name -> files.ofCopy(name).overlaps(period.period().extent()))
            .forEach(name -> sentences.add("Kafka cut off the zeros at the end of " + name + ", as it does after a power loss."));
        return sentences;
    }
}
