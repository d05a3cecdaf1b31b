package kraftaudit.audit.facts;

import java.util.List;
import java.util.Map;
import java.util.Set;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.record.Profile;
import kraftaudit.reader.record.Schemas;
import kraftaudit.reader.settings.Release;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.cluster.TextLogs;

/**
 * The input for rules about the whole capture.
 *
 * @param capture  every file seen
 * @param clusters every cluster, without the generations that a restore or a wipe has ended
 * @param profile  says which record key and level KIP-1262 uses
 * @param schemas  record types that can be decoded, apart from those of the profile
 * @param files    the state of the files before and after they were read
 * @param analyses one for each cluster
 * @param textLogs what Kafka's text logs say
 * @param jars     those of Kafka in the capture
 */
public record CaptureInput(Capture capture, List<CaptureHistory> clusters, Profile profile, Schemas schemas, Witnessed files,
    List<Analysis> analyses, TextLogs textLogs, KafkaJars jars) {
    public CaptureInput {
        clusters = List.copyOf(clusters);
        analyses = List.copyOf(analyses);
    }

    /** Without jars, or for a part of a capture whose jars were already examined. */
    public CaptureInput(Capture capture, List<CaptureHistory> clusters, Profile profile, Schemas schemas, Witnessed files,
        List<Analysis> analyses, TextLogs textLogs) {
        this(capture, clusters, profile, schemas, files, analyses, textLogs, KafkaJars.NONE);
    }

    /** With analyses that do not report their progress. */
    public CaptureInput(Capture capture, List<CaptureHistory> clusters, Profile profile, Schemas schemas, Witnessed files) {
        this(capture, clusters, profile, schemas, files, Analysis.ofEach(clusters, capture.others(), schemas, cluster -> profile,
                cluster -> Map.of(), cluster -> TextLogs.NONE, percent -> { }), TextLogs.NONE);
    }

    /** The same capture, for rules that also ask what stands in the way of a release. */
    public CaptureInput upgradingTo(Release release) {
        return new CaptureInput(capture, clusters, profile, schemas, files,
            analyses.stream().map(analysis -> analysis.upgradingTo(release)).toList(), textLogs, jars);
    }

    /** The same capture, with {@code --accept-loss} for these partitions. */
    public CaptureInput acceptingLossIn(Set<String> partitions) {
        return partitions.isEmpty() ? this : new CaptureInput(capture, clusters, profile, schemas, files,
            analyses.stream().map(analysis -> analysis.acceptingLossIn(partitions)).toList(), textLogs, jars);
    }

    /** The same capture, for a plan that keeps the side of one copy. */
    public CaptureInput keeping(String copy) {
        return new CaptureInput(capture, clusters, profile, schemas, files, Analysis.keeping(analyses, copy), textLogs);
    }

    /** The history of a cluster's metadata. */
    public Analysis analysis(CaptureHistory cluster) {
        return analyses.stream().filter(analysis -> analysis.cluster() == cluster).findFirst()
            .or(() -> analyses.stream().flatMap(analysis -> analysis.generations().stream())
                .filter(earlier -> earlier.cluster() == cluster).findFirst())
            .orElseGet(() -> new Analysis(cluster, schemas, profile));
    }

    /** The text logs of a cluster's nodes. */
    public TextLogs textLogsOf(CaptureHistory cluster) {
        Analysis own = analysis(cluster);
        if (own.generations().size() > 1) {
            return own.textLogs();
        }
        return ClusterLogs.of(textLogs, clusters, cluster,
            SecondMachines.of(clusters, capture.others(), one -> analysis(one).lineage()));
    }
}
