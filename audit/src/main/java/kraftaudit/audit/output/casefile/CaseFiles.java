package kraftaudit.audit.output.casefile;

import java.util.List;
import java.util.Optional;

/** What each file of a case folder is for. */
public final class CaseFiles {
    /** In the order in which a reader is likely to need them. */
    public static final List<Entry> ALL = List.of(
        always("controls.csv", "The verdict, and the result of each control with its evidence."),
        always("quorum-history.csv", "The history behind the verdict: the voters over time, with every change and gap."),
        always("columns.html", "What each column of the CSV files means."),
        always("quorum.csv", "For programs: the voters and their proofs at every high watermark of the main branch."),
        always("quorum-branches.csv", "The same table for the other side of a split, and for other logs that are not lost."),
        always("voter-changes.csv", "Every change of the voters, with its outcome and its evidence."),
        always("diagnoses.csv", "What is wrong, the most urgent first."),
        always("plan.csv", "What to do, in order."),
        always("fix.sh", "The commands for the steps of the plan before an upgrade."),
        always("coverage.csv", "The times that the copies cover, and those that they do not."),
        always("gaps.csv", "What changed during each gap in the coverage."),
        always("access-changes.csv", "Every access rule that was added or removed."),
        new Entry("access.csv", "Who could do what, from when until when.", Optional.of("--with-access")),
        always("incidents.csv", "Every incident, and routine events such as restarts."),
        always("logs.csv", "The starts, stops, errors and denied requests in Kafka's text logs."),
        always("voters.csv", "Each voter with its address and the proofs, also for changes that were lost."),
        always("outcomes.csv", "Every rule and its outcome."),
        always("findings.csv", "Every finding, with its place in the files."),
        new Entry("changes.csv", "Every change to topics, settings, users and nodes; changes.txt has them as sentences.",
            Optional.of("--with-changes")),
        new Entry("state.csv", "The cluster's configuration at the end of the period.", Optional.of("--with-state")),
        always("timeline.csv", "The items of the full timeline, which timeline.svg draws."),
        always("evidence.csv", "Every file that was given to the audit, and how much of it was read."),
        always("evidence.sha256", "The hashes of the evidence, for sha256sum -c."),
        always("report.txt", "The technical report. report.json and report.sarif have it for programs."),
        always("manifest.json", "When and how the audit ran, and the hash of every file of this folder."));

    private CaseFiles() {
    }

    /** @param option the option of {@code audit} without which the file is not written */
    public record Entry(String name, String holds, Optional<String> option) {
    }

    private static Entry always(String name, String holds) {
        return new Entry(name, holds, Optional.empty());
    }
}
