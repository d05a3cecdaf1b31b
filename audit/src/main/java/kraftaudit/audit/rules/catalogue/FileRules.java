package kraftaudit.audit.rules.catalogue;

import static kraftaudit.audit.facts.Severity.IRREGULAR;
import static kraftaudit.audit.facts.Severity.NOTE;
import static kraftaudit.audit.facts.Severity.VIOLATION;
import static kraftaudit.audit.rules.catalogue.RuleRows.captureRule;
import static kraftaudit.audit.rules.catalogue.RuleRows.rule;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.audit.rules.Need;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.reader.batch.Damage;
import kraftaudit.reader.batch.Region;
import kraftaudit.reader.batch.Run;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.batch.Zeros;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.collect.CollectedNotes;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.Remark;
import kraftaudit.reader.identity.CopyNotes;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.LogState;

/** F: files and bytes. The C rules cover damage in checkpoints. */
final class FileRules {
    static final List<Rule> ROWS = List.of(
        captureRule(RuleId.F01, "Every file and folder of the capture could be read", IRREGULAR, Set.of(),
            MissingFiles::readable),
        rule(RuleId.F02, "Every byte of every segment and checkpoint is accounted for", IRREGULAR, Set.of(),
            FileRules::accounted),
        rule(RuleId.F03, "The checksum of every batch matches its bytes", VIOLATION, Set.of(Need.SEGMENT),
            (in, v) -> damage(in, v, EnumSet.of(Damage.Reason.CHECKSUM))),
        rule(RuleId.F04, "The length and header of every batch are possible", VIOLATION, Set.of(Need.SEGMENT),
            (in, v) -> damage(in, v, EnumSet.of(Damage.Reason.FRAMING))),
        rule(RuleId.F05, "No batch is torn", VIOLATION, Set.of(Need.SEGMENT),
            (in, v) -> damage(in, v, EnumSet.of(Damage.Reason.TORN))),
        rule(RuleId.F06, "No segment ends in zeros", VIOLATION, Set.of(Need.SEGMENT), FileRules::zeros),
        rule(RuleId.F07, "Every record of an audited type in a sound batch can be decoded", IRREGULAR, Set.of(Need.SEGMENT),
        FileRules::decodable),
        rule(RuleId.F08, "Every record type and version is known", NOTE, Set.of(), FileRules::known),
        rule(RuleId.F09, "Batches and records have the form that KRaft writes", IRREGULAR, Set.of(), FileRules::form),
        rule(RuleId.F10, "A segment is named after the offset of its first batch", IRREGULAR, Set.of(Need.SEGMENT),
            FileRules::names),
        rule(RuleId.F11, "No file is left over from a write, rename or deletion", NOTE, Set.of(), FileRules::leftOver),
        rule(RuleId.F12, "Every timestamp is a possible time", NOTE, Set.of(), FileRules::times),
        rule(RuleId.F13, "No segment that should have records is empty", IRREGULAR, Set.of(Need.SEGMENT), FileRules::empty),
        rule(RuleId.F14, "A log reaches as far as the files next to it show", IRREGULAR, Set.of(), MissingFiles::complete));

    private static final Set<FileKind> LEFT_OVER = EnumSet.of(FileKind.DELETED, FileKind.TEMPORARY, FileKind.ALMOST,
        FileKind.CHECKPOINT_PART, FileKind.CHECKPOINT_DELETED, FileKind.SEGMENT_DELETED);

    private FileRules() {
    }

    private static void accounted(ClusterInput input, Verdict verdict) {
        for (CopyHistory copy : input.cluster().copies()) {
            for (Scan scan : copy.scan().scans()) {
                // The constructor of Scan ensures that the regions cover the scanned length.
                verdict.examined();
                if (scan.length() != scan.file().length()
                    && !CollectedNotes.explainsChange(copy.scan(), scan.file(), scan.file().length(), scan.length())) {
                    verdict.broken(Where.file(copy.id().name(), scan.file()), "file changed while it was read",
                        scan.file().length() + " bytes", scan.length() + " bytes");
                }
            }
            copy.scan().copyNotes().flatMap(FileReading::value).ifPresent(notes -> changedInCopy(copy, notes, verdict));
        }
    }

    /**
     * A segment that was truncated may be a mixture of old and new. If one was deleted, it was either copied before that or
     * is missing.
     */
    private static void changedInCopy(CopyHistory copy, CopyNotes notes, Verdict verdict) {
        for (CopyNotes.Loss loss : notes.losses()) {
            verdict.examined();
            boolean here = copy.scan().directory().files().stream().anyMatch(file -> file.name().endsWith("/" + loss.file()));
            if (loss.after() > 0 || !here) {
                verdict.broken(Where.copy(copy.id().name()), loss.file() + " changed while it was copied",
                    loss.before() + " bytes", loss.after() == 0 ? "no file" : loss.after() + " bytes");
            }
        }
    }

    private static void damage(ClusterInput input, Verdict verdict, Set<Damage.Reason> reasons) {
        verdict.examined(input.cluster().copies().stream().flatMap(r -> r.scan().segments().stream())
            .flatMap(s -> s.regions().stream()).mapToLong(region -> switch (region) {
                case Run run -> run.batches();
                case Damage _ -> 1;
                case Zeros _ -> 0;
            }).sum());
        damaged(input, verdict, reasons);
    }

    private static void damaged(ClusterInput input, Verdict verdict, Set<Damage.Reason> reasons) {
        for (CopyHistory copy : input.cluster().copies()) {
            List<Scan> segments = copy.scan().segments();
            LastSound last = LastSound.of(segments);
            for (int i = 0; i < segments.size(); i++) {
                for (Region region : segments.get(i).regions()) {
                    if (region instanceof Damage damage && reasons.contains(damage.reason())) {
                        damaged(verdict, copy, segments.get(i), damage, last.isBehind(i, damage));
                    }
                }
            }
        }
    }

    private static void damaged(Verdict verdict, CopyHistory copy, Scan segment, Damage damage, boolean followed) {
        Where where = Where.place(copy.id().name(), segment.place(damage));
        if (damage.baseOffset().isPresent()) {
            where = where.atOffset(damage.baseOffset().getAsLong()).foundByPlace();
        }
        if (damage.epoch().isPresent() && damage.baseOffset().isPresent()) {
            where = where.inEpoch(damage.epoch().getAsInt());
        }
        String what = damage.reason() == Damage.Reason.TORN ? "batch runs past the end of the file" : "damaged batch";
        // On a restart, Kafka only checks the checksum.
        boolean drops = followed && !damage.checksumSound();
        Severity end = damage.reason() == Damage.Reason.TORN ? NOTE : IRREGULAR;
        boolean isLoaded = segment.file().kind() != FileKind.SEGMENT_DELETED;
        String atRestart = drops && isLoaded ? "; a restart of Kafka drops this and everything after it" : "";
        verdict.broken(drops ? VIOLATION : end, where, what, damage.field() + " " + damage.expected(),
            damage.field() + " " + damage.found() + atRestart);
    }

    /**
     * The last place with sound batches, or with any bytes in a later segment, as segment index and position. One comparison
     * with it tells whether a region is followed by anything.
     */
    record LastSound(int segment, long position) {
        static LastSound of(List<Scan> segments) {
            int segment = 0;
            long position = -1;
            for (int i = 0; i < segments.size(); i++) {
                if (segments.get(i).length() > 0) {
                    segment = i;
                    position = -1;
                }
                for (Region region : segments.get(i).regions()) {
                    if (region instanceof Run) {
                        position = region.position();
                    }
                }
            }
            return new LastSound(segment, position);
        }

        boolean isBehind(int inSegment, Region region) {
            return inSegment < segment || inSegment == segment && region.position() < position;
        }
    }

    private static void zeros(ClusterInput input, Verdict verdict) {
        for (CopyHistory copy : input.cluster().copies()) {
            List<Scan> segments = copy.scan().segments();
            LastSound last = LastSound.of(segments);
            for (int i = 0; i < segments.size(); i++) {
                verdict.examined();
                for (Region region : segments.get(i).regions()) {
                    if (region instanceof Zeros zeros) {
                        boolean followed = last.isBehind(i, zeros);
                        verdict.broken(followed ? VIOLATION : NOTE, Where.place(copy.id().name(), segments.get(i).place(zeros)),
                            "", "the file to end with its last batch", zeros.length() + " zero bytes"
                                + (followed ? "; a restart of Kafka drops every segment after them"
                                : ", as left by a crash"));
                    }
                }
            }
        }
    }

    private static void decodable(ClusterInput input, Verdict verdict) {
        verdict.examined(records(input, false));
        damaged(input, verdict, EnumSet.of(Damage.Reason.UNDECODABLE, Damage.Reason.UNSUPPORTED));
        for (ClusterInput.Own own : input.lineages()) {
            Set<Long> lookalikes = new HashSet<>();
            own.events().only(Event.Lookalike.class).forEach(lookalike -> lookalikes.add(lookalike.at().offset()));
            for (LogState.Sourced sourced : own.events().of(Event.Undecodable.class)) {
                if (sourced.event() instanceof Event.Undecodable bad && !lookalikes.contains(bad.at().offset())) {
                    verdict.broken(Where.event(sourced), "record " + kind(bad), bad.expected(),
                        (bad.apiKey().isEmpty() ? "frame version or key " : "") + bad.found());
                }
            }
        }
        remarks(input, verdict, EnumSet.of(Remark.Kind.PREVIEW), IRREGULAR);
    }

    private static String kind(Event.Undecodable bad) {
        if (bad.apiKey().isEmpty()) {
            return "of unknown type";
        }
        int key = bad.apiKey().getAsInt();
        return key < 0 ? "of control type " + (-1 - key)
            : "of key " + key + (bad.version().isPresent() ? " version " + bad.version().getAsInt() : "");
    }

    private static void known(ClusterInput input, Verdict verdict) {
        Map<String, List<LogState.Sourced>> unknown = new LinkedHashMap<>();
        for (ClusterInput.Own own : input.lineages()) {
            own.events().of(Event.UnknownRecord.class, Event.UnknownControl.class).forEach(s -> unknown(s, unknown));
        }
        for (CopyHistory copy : input.cluster().copies()) {
            for (List<Scan> scans : List.of(copy.scan().checkpoints(), copy.scan().bootstraps())) {
                scans.forEach(scan -> scan.events().forEach(e -> unknown(new LogState.Sourced(e, copy.id().name()), unknown)));
            }
        }
        verdict.examined(records(input, true));
        unknown.forEach((kind, records) -> {
            LogState.Sourced first = records.get(0);
            verdict.broken(Where.event(first), kind, "",
                (records.size() == 1 ? "1 record" : records.size() + " records, the first")
                + " of " + (length(first.event()) == 1 ? "1 byte" : length(first.event()) + " bytes") + ", kept but not read");
        });
        remarks(input, verdict, EnumSet.of(Remark.Kind.CONTROL_VERSION, Remark.Kind.UNKNOWN_TAGS), NOTE);
    }

    private static void unknown(LogState.Sourced sourced, Map<String, List<LogState.Sourced>> unknown) {
        switch (sourced.event()) {
            case Event.UnknownRecord record -> unknown
                .computeIfAbsent("key " + record.apiKey() + " version " + record.version(), _ -> new ArrayList<>()).add(sourced);
            case Event.UnknownControl control ->
                unknown.computeIfAbsent("control type " + control.type(), _ -> new ArrayList<>()).add(sourced);
            case Event.Control _, Event.OfCluster _, Event.OfTransaction _, Event.OfBroker _, Event.OfController _,
                Event.Unusable _ -> { }
        }
    }

    private static int length(Event event) {
        return event instanceof Event.UnknownRecord record ? record.length() : ((Event.UnknownControl) event).length();
    }

    /** Number of records in sound batches, in the segments only or in all files. */
    static long records(ClusterInput input, boolean everywhere) {
        return input.cluster().copies().stream().flatMap(r -> (everywhere ? r.scan().scans() : r.scan().segments()).stream())
            .flatMap(s -> s.runs().stream()).mapToLong(Run::records).sum();
    }

    private static void names(ClusterInput input, Verdict verdict) {
        input.cluster().copies().forEach(copy -> verdict.examined(copy.scan().segments().size()));
        remarks(input, verdict, EnumSet.of(Remark.Kind.FILE_NAME), IRREGULAR);
    }

    private static void times(ClusterInput input, Verdict verdict) {
        verdict.examined(records(input, true));
        remarks(input, verdict, EnumSet.of(Remark.Kind.TIME_NONE, Remark.Kind.TIME_ABSURD), NOTE);
    }

    /** An empty last segment is normal after a segment was rolled, and where a downloaded checkpoint ends. */
    private static void empty(ClusterInput input, Verdict verdict) {
        for (CopyHistory copy : input.cluster().copies()) {
            List<Scan> segments = copy.scan().segments();
            for (int i = 0; i < segments.size(); i++) {
                verdict.examined();
                if (segments.get(i).length() > 0) {
                    continue;
                }
                long start = segments.get(i).file().offset().orElse(-1);
                boolean rolled = i == segments.size() - 1 && i > 0 && start == copy.held().endOffset();
                boolean downloaded = copy.checkpoints().stream().anyMatch(c -> start == c.id().endOffset());
                // A leader stores its epoch with the end of its log before it appends the first record.
                long epochs = copy.scan().leaderEpochs().flatMap(r -> r.value()).map(e -> e.starts().size() == 1
                    && start == e.starts().get(0).startOffset() ? 0L : e.starts().size()).orElse(0L);
                if (!rolled && !downloaded) {
                    verdict.broken(epochs > 0 || segments.size() > 1 ? IRREGULAR : NOTE,
                        Where.file(copy.id().name(), segments.get(i).file()), "segment", "records", "0 bytes" + (epochs > 0
                        ? ", while leader-epoch-checkpoint has " + epochs + (epochs == 1 ? " epoch" : " epochs") : ""));
                }
            }
        }
    }

    private static void form(ClusterInput input, Verdict verdict) {
        verdict.examined(records(input, true));
        remarks(input, verdict, EnumSet.of(Remark.Kind.ATTRIBUTES, Remark.Kind.COMPRESSED, Remark.Kind.EMPTY_BATCH,
            Remark.Kind.PRODUCER, Remark.Kind.MAX_TIMESTAMP, Remark.Kind.RECORD_ATTRIBUTES, Remark.Kind.TIMESTAMP_DELTA,
            Remark.Kind.OFFSET_DELTA, Remark.Kind.HEADERS, Remark.Kind.DATA_KEY, Remark.Kind.CONTROL_KEY), IRREGULAR);
    }

    /** One finding for each kind of remark in a file, at the place of the first one. */
    static void remarks(ClusterInput input, Verdict verdict, Set<Remark.Kind> kinds, Severity severity) {
        for (CopyHistory copy : input.cluster().copies()) {
            for (Scan scan : copy.scan().scans()) {
                for (Remark.Kind kind : kinds) {
                    scan.remarks().stream().filter(r -> r.kind() == kind).findFirst().ifPresent(first -> {
                        long count = scan.remarkCounts().getOrDefault(kind, 1L);
                        String more = count > 1 ? ", the first of " + count + " in this file" : "";
                        Where where = copy.scan().segments().contains(scan) ? Where.record(copy.id().name(), first.at())
                            : Where.inCheckpoint(copy.id().name(), first.at());
                        verdict.broken(severity, where, subject(kind), first.expected()
                            + (kind == Remark.Kind.FILE_NAME ? ", as the file is named" : ""), first.found() + more);
                    });
                }
            }
        }
    }

    private static String subject(Remark.Kind kind) {
        return switch (kind) {
            case ATTRIBUTES -> "attributes of the batch";
            case COMPRESSED -> "compression of the batch";
            case EMPTY_BATCH -> "records of the batch";
            case PRODUCER -> "producer of the batch";
            case MAX_TIMESTAMP -> "maxTimestamp of the batch";
            case RECORD_ATTRIBUTES -> "attributes of the record";
            case TIMESTAMP_DELTA -> "timestamp delta of the record";
            case OFFSET_DELTA -> "offset delta of the record";
            case HEADERS -> "headers of the record";
            case DATA_KEY -> "key of the data record";
            case CONTROL_KEY -> "key of the control record";
            case CONTROL_VERSION -> "version of the control record";
            case UNKNOWN_TAGS -> "tagged fields of the record";
            case TIME_BACK, TIME_NONE, TIME_ABSURD -> "timestamp";
            case FILE_NAME -> "offset of the first batch";
            case PREVIEW -> "frame version of the record";
        };
    }

    private static String what(CapturedFile file) {
        return file.note().isEmpty() ? file.kind().description() : file.note();
    }

    private static void leftOver(ClusterInput input, Verdict verdict) {
        for (CopyHistory copy : input.cluster().copies()) {
            verdict.examined(copy.scan().directory().files().size());
            List<CapturedFile> left = copy.scan().directory().files().stream().filter(file -> LEFT_OVER.contains(file.kind()))
                .toList();
            // A file with an almost correct name can contain a part of the log, so each of them is reported.
            left.stream().filter(file -> file.kind() == FileKind.ALMOST)
                .forEach(file -> verdict.broken(Where.file(copy.id().name(), file), "", "", what(file)));
            Map<String, List<CapturedFile>> byKind = left.stream().filter(file -> file.kind() != FileKind.ALMOST)
                .collect(Collectors.groupingBy(FileRules::what, TreeMap::new, Collectors.toList()));
            if (!byKind.isEmpty()) {
                verdict.broken(Where.file(copy.id().name(), byKind.values().iterator().next().get(0)), "", "",
                    byKind.entrySet().stream()
                    .map(kind -> kind.getValue().size() == 1 ? kind.getKey()
                    : kind.getKey() + " (" + kind.getValue().size() + " files)").collect(Collectors.joining("; ")));
            }
        }
    }
}
