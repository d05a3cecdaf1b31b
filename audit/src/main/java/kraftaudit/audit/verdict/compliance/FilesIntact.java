package kraftaudit.audit.verdict.compliance;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Advice;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.verdict.compliance.NextStep.Way;
import kraftaudit.audit.verdict.table.Extent;
import kraftaudit.audit.verdict.table.Extents;
import kraftaudit.audit.verdict.table.HistoryCoverage;
import kraftaudit.audit.verdict.table.QuorumRow;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.reader.batch.Run;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.batch.Zeros;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.MissingRecords;
import kraftaudit.replay.copy.MissingRecords.Trace;
import kraftaudit.replay.copy.MissingRecords.Weight;

/**
 * The control {@code files-intact}: the files that hold the period are whole. The rules find damage within a file. This class
 * decides whether a segment has lost its end, which the rules only note because a crash or a running node can look the same.
 */
record FilesIntact(CaptureHistory cluster, FileExtents files, Extents log, CollectedEvidence collected) implements PeriodControl {
    /** An idle quorum writes two records a second. This dates the records that no copy has. */
    private static final long IDLE_RECORD_MS = 500;

    /** Whether a finding is about the end of a log, which {@link #objections} decides. */
    static boolean isAboutEnd(Finding finding, CaptureHistory cluster) {
        return finding.is(RuleId.F14) && cluster.copy(finding.where().copy())
            .map(copy -> MissingRecords.of(copy, cluster.copies()))
            .filter(missing -> missing.atEnd() && finding.where().offset().equals(OptionalLong.of(missing.end()))).isPresent();
    }

    @Override
    public List<Ruling> objections() throws IOException {
        List<Ruling> objections = new ArrayList<>(collected.objections(log));
        for (CopyHistory copy : cluster.copies()) {
            objections.addAll(ofSegments(copy));
            copy.scan().leaderEpochs().map(FileReading::file).filter(file -> file.length() == 0 && !copy.held().isEmpty())
                .ifPresent(file -> objections.add(Judgement.incomplete("The leader-epoch-checkpoint of " + copy.id().name()
                    + " is empty.", copyAgain(copy.id().name())).shownBy(file.name()).during(files.ofCopy(copy.id().name()))));
        }
        return objections;
    }

    /** Whether a copy that has lost no records reaches a high watermark. */
    boolean hasIntactCopyWith(long highWatermark) throws IOException {
        for (CopyHistory copy : cluster.copies()) {
            if (copy.held().endOffset() >= highWatermark && ofSegments(copy).isEmpty()) {
                return true;
            }
        }
        return false;
    }

    private List<Ruling> ofSegments(CopyHistory copy) throws IOException {
        List<Ruling> objections = new ArrayList<>();
        List<Scan> segments = copy.scan().segments();
        for (Scan segment : segments) {
            if (hadRecords(segment, segments) && segment.regions().stream().noneMatch(Run.class::isInstance)) {
                String name = segment.file().name();
                objections.add(Judgement.fail("A segment of " + copy.id().name() + " has lost all its records.",
                    copyAgain(copy.id().name())).shownBy(name).during(files.ofFile(name).orElseThrow()));
            } else if (isBlank(segment) && !collected.hasZerosThatKafkaCut(copy)) {
                objections.add(objection(copy, segment, "has zeros or other bytes in place of its records", ""));
            }
        }
        List<Scan> kept = copy.scan().keptSegments();
        if (kept.size() > 1 && kept.getLast().length() == 0 && !log.holds(copy.held().endOffset())) {
            objections.add(objection(copy, kept.getLast(), "ends with an empty segment", ""));
        } else if (!segments.isEmpty() && !isBlank(segments.getLast())) {
            signOfLostEnd(copy).ifPresent(sign -> objections.add(lostEnd(copy, segments.getLast(), sign)));
        }
        return objections;
    }

    /** Kafka begins a new segment only after one with records, unless it fetches a snapshot and renames the old ones. */
    private static boolean hadRecords(Scan segment, List<Scan> all) {
        return segment != all.getLast() && segment.file().kind() == FileKind.SEGMENT;
    }

    private static boolean isBlank(Scan segment) {
        return segment.regions().stream().anyMatch(Zeros.class::isInstance)
            || segment.length() > 0 && segment.regions().stream().noneMatch(Run.class::isInstance);
    }

    private Ruling objection(CopyHistory copy, Scan segment, String fault, String reason) {
        String name = segment.file().name();
        return Judgement.incomplete("The metadata log of " + copy.id().name() + " " + fault + ".", copyAgain(copy.id().name()))
            .shownBy(name + " " + fault + reason).during(files.ofFile(name).orElseThrow());
    }

    /** A segment that ends with a whole batch is intact up to there. The missing records may have been in the next segment. */
    private Ruling lostEnd(CopyHistory copy, Scan segment, Trace sign) {
        Ruling ofFile = objection(copy, segment, "ends too early", ", because " + sign.name() + " shows later records");
        boolean isIntactSoFar = segment.length() > 0 && segment.file().kind() == FileKind.SEGMENT
            && MissingRecords.torn(copy).isEmpty();
        return isIntactSoFar ? ofFile.judgement().during(Extent.of(copy.held().endOffset(), ofFile.extent().last())) : ofFile;
    }

    static NextStep copyAgain(String copy) {
        return NextStep.of("Replace " + copy + " with an intact copy, or leave it out.", Advice.SeeAudit.OF_OWN_FILES)
            .by(Way.CHANGE_FILES, Way.FOLLOW_PLAN);
    }

    private Optional<Trace> signOfLostEnd(CopyHistory copy) throws IOException {
        MissingRecords missing = MissingRecords.of(copy, cluster.copies());
        boolean isTorn = MissingRecords.torn(copy).isPresent();
        List<Trace> signs = new ArrayList<>(missing.after());
        signs.removeIf(sign -> sign.weight() == Weight.LIKELY && !isTorn);
        // A new node downloads a checkpoint before it moves its empty log there. With a record, it would have stored an epoch.
        boolean neverHadRecord = copy.held().isEmpty()
            && copy.scan().leaderEpochs().filter(file -> file.file().length() > 0).flatMap(FileReading::value)
                .filter(epochs -> epochs.starts().isEmpty()).isPresent();
        copy.checkpoints().stream()
            .filter(one -> !neverHadRecord && one.scan().isPresent() && one.id().endOffset() > missing.end())
            .forEach(one -> signs.add(new Trace(one.file(), one.file().ownName(), one.id().endOffset(), Weight.CERTAIN)));
        boolean wasStopped = cluster.options().stopped() && cluster.series().isCurrent(copy.id().name());
        for (Trace sign : signs) {
            if (isTorn || wasStopped || !grewWhileCopied(copy, missing.end(), sign.offset())) {
                return Optional.of(sign);
            }
        }
        return Optional.empty();
    }

    /** Whether a node went on writing between the copy of its segments and that of a file which shows a later offset. */
    private boolean grewWhileCopied(CopyHistory copy, long end, long shown) throws IOException {
        if (copy.held().isEmpty()) {
            return false;
        }
        if (FileExtents.laterCopies(copy, cluster).anyMatch(later -> later.held().epochAt(end).isPresent()
            && later.held().endBelow(end) >= shown)) {
            return true;
        }
        // The files of a segment that was not copied show only where it began. It can be as long as the longest log.
        boolean lacksSegment = copy.scan().directory().files().stream().anyMatch(file -> file.offset().orElse(-1) >= end
            && (file.kind() == FileKind.OFFSET_INDEX || file.kind() == FileKind.TIME_INDEX));
        long reached = lacksSegment ? Math.max(shown, cluster.main().orElseThrow().held().endOffset()) : shown;
        if (reached <= end) {
            return false;
        }
        long delay = log.holds(end) && log.holds(reached - 1) ? log.timeOf(reached - 1) - log.timeOf(end)
            : (reached - end) * IDLE_RECORD_MS;
        return delay <= HistoryCoverage.COPY_OF_ONE_NODE.toMillis();
    }

    @Override
    public Ruling judge(QuorumRow stretch, HistoryCoverage period) {
        if (stretch.place() == QuorumRow.Place.NO_LOG) {
            return MissingEvidence.records(stretch, period, cluster);
        }
        Extent extent = Extent.of(stretch);
        if (stretch.facts().isEmpty()) {
            return Judgement.notApplicable("No copied file holds this period.").during(extent);
        }
        return Judgement.supportedBy(new Source("the checksums in the files", cluster.copies().stream()
            .filter(copy -> filesIn(copy, extent) > 0).map(copy -> copy.id().name()).toList())).during(extent);
    }

    private long filesIn(CopyHistory copy, Extent extent) {
        return copy.scan().scans().stream().filter(file -> files.ofFile(file.file().name()).orElseThrow().overlaps(extent))
            .count();
    }

    @Override
    public String passed(QuorumTable period) {
        long count = cluster.copies().stream().mapToLong(copy -> filesIn(copy, period.period().extent())).sum();
        return "No record is damaged in " + Names.count(count, "file") + "."
            + collected.remarks(period).stream().map(" "::concat).collect(Collectors.joining());
    }
}
