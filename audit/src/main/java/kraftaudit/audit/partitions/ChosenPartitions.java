package kraftaudit.audit.partitions;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.changes.Wanted;
import kraftaudit.audit.replicas.Outlook;
import kraftaudit.audit.upgrades.Migration;
import kraftaudit.audit.words.MigrationWords;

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
        if (partitions.stream().flatMap(outlook -> outlook.replicas().stream()).anyMatch(replica -> !replica.log().exact())) {
            sentences.add("Without the batch headers, as after `collect`, a folder's last epoch and end are lower "
                + "bounds: the best "
                + "replica is only the likely one, and lost messages cannot be counted. Run this on the log directories "
                + "for that.");
        }
        analysis.migration().filter(Migration::isBeforeImport).ifPresent(one -> sentences.add(MigrationWords.STILL_IN_ZOOKEEPER));
        return sentences;
    }
}
