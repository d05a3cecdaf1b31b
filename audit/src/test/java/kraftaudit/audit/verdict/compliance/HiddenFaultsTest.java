package kraftaudit.audit.verdict.compliance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import kraftaudit.KraftAudit;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.reader.NothingFound;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.quorum.changes.Effect;
import kraftaudit.replay.quorum.changes.QuorumChanges;
import kraftaudit.written.Captures;
import kraftaudit.written.Sampled;
import kraftaudit.written.Samples;
import kraftaudit.written.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Without a statement, a lost voter change, a restore or a wipe never passes, whichever text logs, months or copies are left out.
 * The whole capture shows the fault, and each part of it is then checked by itself.
 *
 * <p>The opposite direction is {@code samples/harness/capture witnessed VERSION FOLDER}: healthy clusters that have to pass
 * without a statement, collected in three ways.
 */
class HiddenFaultsTest {
    private static final int RANDOM_PARTS = 3;
    private static final int MOST_FOLDERS = 12;
    private static final long SECOND = 1000;

    @TempDir(factory = TrialCopies.BesideCaptures.class)
    private Path work;

    @Sampled
    @Test
    void noPartOfACaptureWithAFaultPasses() throws Exception {
        List<String> passed = new ArrayList<>();
        int parts = 0;
        for (String archive : Sweep.share(Captures.archives()).filter(Sweep.quarter(HiddenFaultsTest.class)).toList()) {
            Path capture = Captures.unpacked(Samples.all().resolveSibling(archive));
            for (Path cluster : TrialCopies.setsIn(capture)) {
                List<Interval> faults = faultsOf(cluster);
                if (!faults.isEmpty()) {
                    TrialCopies copies = new TrialCopies(cluster, work);
                    for (List<Path> leftOut : choices(copies, new Random(Sweep.seed(0) + archive.hashCode()))) {
                        parts++;
                        if (passesDuring(copies.linkedWithout(leftOut), faults)) {
                            passed.add(archive + " " + capture.relativize(cluster) + " without "
                                + leftOut.stream().map(capture::relativize).toList());
                        }
                    }
                }
            }
        }
        if (Sweep.isCampaign()) {
            System.out.println(passed.size() + " of " + parts + " parts passed");
        }
        assertEquals("", String.join("\n", passed));
        assertTrue(parts > 0);
    }

    private static List<Interval> faultsOf(Path cluster) {
        List<Interval> faults = new ArrayList<>();
        try {
            CaptureInput capture = CaptureLoader.load(List.of(cluster), Pipe.Settings.defaults());
            for (CaptureHistory history : capture.clusters()) {
                Analysis analysis = capture.analysis(history);
                QuorumChanges changes = QuorumChanges.of(analysis.quorum());
                changes.all().stream().filter(change -> change.isLost()
                        && change.kind() != Effect.Kind.TO_DYNAMIC && changes.retryOf(change).isEmpty())
                    .forEach(change -> change.timestamp().ifPresent(time -> faults.add(Interval.at(time))));
                analysis.lineage().breaks().stream().filter(event -> event.isCertain() && event.kind().isSuccession())
                    .forEach(event -> faults.add(event.during()));
            }
        } catch (NothingFound noMetadataLog) {
            return List.of();
        }
        return faults;
    }

    /** All text logs, alone and with each folder of copies, and some random files and copies. */
    private static List<List<Path>> choices(TrialCopies copies, Random random) {
        List<Path> logs = copies.allTextLogs();
        List<List<Path>> choices = new ArrayList<>(List.of(logs));
        List<Path> folders = new ArrayList<>(copies.directories().stream().flatMap(copies::foldersAbove).distinct().toList());
        Collections.shuffle(folders, random);
        for (Path folder : folders.subList(0, Math.min(MOST_FOLDERS, folders.size()))) {
            choices.add(List.of(folder));
            choices.add(Stream.concat(logs.stream(), Stream.of(folder)).toList());
        }
        for (int i = 0; i < RANDOM_PARTS; i++) {
            choices.add(Stream.concat(logs.stream().filter(any -> random.nextBoolean()),
                copies.directories().stream().filter(any -> random.nextInt(3) == 0)).toList());
        }
        return choices.stream().distinct().toList();
    }

    /**
     * A period that ends before a fault may pass, and so may one that begins with the first record after a wipe. So the check is
     * repeated for a period that begins just before the fault.
     */
    private static boolean passesDuring(Path part, List<Interval> faults) throws Exception {
        try (KraftAudit audit = KraftAudit.read(part)) {
            List<Compliance> whole = audit.check();
            for (Interval fault : faults) {
                Instant before = Instant.ofEpochMilli(Math.max(0, fault.first() - SECOND));
                if (passesWith(whole, before, fault) || isBefore(before, whole) && passesWith(
                    audit.check(ComplianceRequest.DEFAULT.withSince(Moment.parse(before.toString()))), before, fault)) {
                    return true;
                }
            }
            return false;
        } catch (NothingFound nothingLeft) {
            return false;
        } finally {
            TrialCopies.delete(part);
        }
    }

    private static boolean isBefore(Instant time, List<Compliance> verdicts) {
        return verdicts.stream().allMatch(verdict -> verdict.until().filter(time::isBefore).isPresent());
    }

    private static boolean passesWith(List<Compliance> verdicts, Instant before, Interval fault) {
        return verdicts.stream().allMatch(verdict -> verdict.verdict() == Compliance.Result.PASS)
            && verdicts.stream().anyMatch(verdict -> !verdict.from().orElse(Instant.EPOCH).isAfter(before)
                && verdict.until().map(Instant::toEpochMilli).orElse(Long.MAX_VALUE) >= fault.last());
    }
}
