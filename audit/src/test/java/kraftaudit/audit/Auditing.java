package kraftaudit.audit;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.Outcome;
import kraftaudit.audit.rules.RuleOutcome;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.record.Profile;
import kraftaudit.reader.record.Schemas;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.written.Batches;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.Samples;

/** Audits written log directories. */
public final class Auditing {
    /** The built-in profiles, as if the user had asked for them by name: the default one, and that of the draft. */
    public static final Profile DEFAULT = Profiles.builtIn().get(0).byChoice();
    public static final Profile DRAFT = Profiles.builtIn().get(1).byChoice();
    /** 59 seconds before the last batch of {@link #log}. */
    public static final long TIME = 1_795_982_889_723L;
    /** The only segment of {@link #log}: offsets 0 to 59, epoch 6, metadata.version 21, a static quorum. */
    public static final String SEGMENT = "__cluster_metadata-0/00000000000000000000.log";

    private Auditing() {
    }

    /** A real log directory of a static quorum with these batches appended, which begin at offset 60 in epoch 6. */
    public static NodeDirectory log(byte[]... batches) {
        NodeDirectory node = NodeDirectory.read(Samples.folder("static-3.9").resolve("node2"));
        return node.file(SEGMENT, Batches.join(node.bytes(SEGMENT), Batches.join(batches)));
    }

    /** One data batch to follow {@link #log}. */
    public static byte[] data(long baseOffset, byte[]... values) {
        return Batches.data(baseOffset, 6, TIME + 1000 * baseOffset, values);
    }

    public static AuditReport audit(Path folder, Profile profile) throws NothingFound {
        return Rules.check(CaptureLoader.load(List.of(folder), new Pipe.Settings(profile, Schemas.builtIn(), ReplayOptions.NONE,
            1)));
    }

    public static AuditReport audit(Path folder, Profile profile, NodeDirectory node) throws NothingFound {
        return audit(node.write(folder.resolve("node2")), profile);
    }

    public static Outcome outcome(AuditReport report, String rule) {
        return report.outcomes().stream().filter(o -> o.rule().id().equals(rule)).map(RuleOutcome::outcome).findFirst()
            .orElseThrow();
    }

    /** The word of an outcome. */
    public static String word(AuditReport report, String rule) {
        return outcome(report, rule).word();
    }

    public static List<Finding> findings(AuditReport report, String rule) {
        return report.findings().stream().filter(f -> f.ruleId().equals(rule)).toList();
    }

    /** The only finding of a rule. */
    public static Finding finding(AuditReport report, String rule) {
        List<Finding> findings = findings(report, rule);
        if (findings.size() != 1) {
            throw new AssertionError(rule + ": " + findings + " among " + report.findings());
        }
        return findings.get(0);
    }

    public static String message(Finding finding) {
        return finding.message();
    }

    /** The findings of a whole family, or those of the KIP-1262 rules for {@code M1}. */
    public static List<Finding> of(AuditReport report, String prefix) {
        return report.findings().stream().filter(f -> f.ruleId().startsWith(prefix)).toList();
    }

    /** The level in force at a high watermark; empty if there is none or it is unknown. */
    public static Optional<Integer> level(AuditReport report, long highWatermark) {
        return report.clusters().get(0).cluster().main().orElseThrow().state().metadataVersion().at(highWatermark - 1).value();
    }

    /** The exclusive end of the log. */
    public static long endOffset(AuditReport report) {
        return report.clusters().get(0).cluster().main().orElseThrow().held().endOffset();
    }
}
