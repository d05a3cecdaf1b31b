package kraftaudit.audit.views.partitions;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.replicas.Migration;
import kraftaudit.audit.facts.replicas.Outlook;
import kraftaudit.audit.facts.words.MigrationWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.views.changes.Wanted;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.node.PartitionFolder;

/** The partitions of one cluster that a filter chooses, each with all its replicas. */
public record ChosenPartitions(Analysis analysis, List<Outlook> partitions) {

    public static ChosenPartitions of(Analysis analysis, Wanted wanted) {
        Optional<Pattern> glob = wanted.name().map(name -> Pattern.compile(Pattern.quote(name.replaceAll("\\*+", "*"))
            .replace("*", "\\E.*\\Q").replace("?", "\\E.\\Q") + "(-[0-9]+)?"));
        return new ChosenPartitions(analysis, analysis.replicas().outlooks().stream()
            .filter(outlook -> glob.isEmpty() || glob.get().matcher(outlook.name()).matches())
            .filter(outlook -> wanted.broker().isEmpty()
                || outlook.replicas().stream().anyMatch(replica -> replica.broker() == wanted.broker().getAsInt())).toList());
    }

    /** Sentences about what the rows cannot show. */
    public List<String> limits() {
        List<String> sentences = new ArrayList<>();
        if (!analysis.replicas().areExamined()) {
            sentences.add("Partition folders were not examined: none is in the capture. Give the brokers' whole log directories, "
                + "or the archives of `kraft-audit collect`.");
        }
        List<PartitionFolder> inexact = partitions.stream().flatMap(outlook -> outlook.replicas().stream())
            .flatMap(replica -> replica.folder().stream()).filter(folder -> !folder.log().exact()).toList();
        List<String> copied = inexact.stream().filter(folder -> folder.file().kind() != FileKind.PARTITION_LISTING)
            .map(folder -> folder.name().partition()).distinct().toList();
        if (inexact.stream().anyMatch(folder -> folder.file().kind() == FileKind.PARTITION_LISTING)) {
            sentences.add("Without the batch headers, as after `collect`, a folder's last epoch and end are lower bounds: the "
                + "best replica may be another one, and lost messages cannot be counted. Run this on the log directories "
                + "for that.");
        }
        if (!copied.isEmpty()) {
            sentences.add("In " + English.count(copied.size(), "partition") + ", such as " + copied.get(0) + ", the last segment "
                + "is missing, damaged or in a format from before Kafka 0.11. Its end is then only a lower bound, and lost "
                + "messages cannot be counted.");
        }
        analysis.migration().filter(Migration::isBeforeImport).ifPresent(one -> sentences.add(MigrationWords.STILL_IN_ZOOKEEPER));
        return sentences;
    }
}
