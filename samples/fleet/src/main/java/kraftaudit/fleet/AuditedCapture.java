package kraftaudit.fleet;

import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.answers.LoggedChange;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.facts.period.Period;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.verdict.answers.ClusterAnswers;
import kraftaudit.audit.verdict.answers.FindingLine;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.audit.verdict.diagnosis.Triage;
import kraftaudit.audit.views.changes.ClusterChanges;
import kraftaudit.audit.views.changes.Wanted;
import kraftaudit.reader.ArchiveRefused;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.archive.ArchiveLimits;
import kraftaudit.reader.archive.Archives;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.state.Difference;
import kraftaudit.replay.state.Value;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.security.AccessControlException;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;

/** The rows of one capture for each table. */
final class AuditedCapture implements Serializable {
    private static final long serialVersionUID = 1;

    private final StoredCapture stored;
    private final transient LocalCopy copy = new LocalCopy();
    private final Map<Table, ArrayList<Row>> rows = new EnumMap<>(Table.class);

    private AuditedCapture(StoredCapture stored) {
        this.stored = stored;
        for (Table table : Table.values()) {
            rows.put(table, new ArrayList<>());
        }
    }

    List<Row> rows(Table table) {
        return rows.get(table);
    }

    /**
     * Copies a capture to this executor, audits it and deletes the copy. What is wrong with the capture becomes a row.
     *
     * @throws IOException if the storage fails in a way that may pass, so that Spark tries the task again
     */
    static AuditedCapture of(StoredCapture stored, Configuration hadoop) throws IOException {
        AuditedCapture audited = new AuditedCapture(stored);
        Path folder = Files.createTempDirectory("kraft-audit-fleet").toRealPath();
        try {
            audited.copy.fetch(stored, hadoop, folder);
            try {
                audited.audit(folder.resolve(stored.name()));
            } catch (Exception | StackOverflowError | OutOfMemoryError problem) {
                audited.failed(problem, folder);
            }
        } catch (FileNotFoundException | AccessDeniedException | AccessControlException | InvalidPathException lasting) {
            audited.failed(lasting, folder);
        } finally {
            delete(folder);
        }
        return audited;
    }

    private void failed(Throwable problem, Path folder) {
        rows.values().forEach(List::clear);
        // An unreadable capture is told in a sentence, without the folder that will be gone.
        boolean unreadable = problem instanceof NothingFound || problem instanceof ArchiveRefused;
        add(Table.ANSWERS, "", null, null, null, null, null, null, null, null,
            (unreadable ? problem.getMessage() : problem.toString()).replace(folder + File.separator, ""), null);
    }

    private void audit(Path local) throws Exception {
        Pipe.Settings settings = Pipe.Settings.defaults();
        // The other cores have captures of their own.
        Pipe.Settings alone = new Pipe.Settings(settings.profile(), settings.schemas(), settings.options(), 1);
        // The tables have more than the library's values, so this job is built with the release whose classes it uses.
        try (Archives archives = new Archives(ArchiveLimits.DEFAULT)) {
            CaptureInput capture = CaptureLoader.load(CaptureFinder.findGiven(archives.given(List.of(local))), alone,
                CaptureLoader.Progress.NONE);
            Answers answers = Answers.of(Rules.check(capture));
            for (ClusterAnswers cluster : answers.clusters()) {
                add(Table.ANSWERS, cluster.clusterId(), answers.headline(), answers.worst().map(Object::toString).orElse(""),
                    cluster.copies(), cluster.committedVoters().answer(), cluster.lastChange().answer(),
                    cluster.recoverFrom().answer(), cluster.kip1262().answer(), cluster.undecided().answer(), null,
                    cluster.committedVoters().reason());
                cluster.findings().forEach(finding -> add(cluster.clusterId(), finding));
                cluster.voters().forEach(voters -> add(Table.VOTERS, cluster.clusterId(), voters.offset(),
                    voters.ids().stream().map(Object::toString).collect(Collectors.joining(", ")), voters.time(),
                    voters.status().toString()));
            }
            answers.shared().forEach(finding -> add("", finding));
            add(answers.triage());
            for (CaptureHistory cluster : capture.clusters()) {
                if (cluster.main().isPresent()) {
                    String id = String.join(";", cluster.clusterIds());
                    new ClusterChanges(capture, cluster, Wanted.ALL, Period.ofOffsets(0, Moment.end(cluster)))
                        .each(change -> add(id, change));
                }
            }
        }
    }

    private void add(Triage triage) {
        int rank = 0;
        for (Diagnosis one : triage.diagnoses()) {
            add(Table.DIAGNOSES, one.clusterId(), ++rank, one.urgency().name(), one.summary(), one.cause(), list(one.rules()),
                list(one.nodes()), list(one.partitions()), list(one.evidence()));
        }
        triage.plan().forEach(step -> add(Table.PLAN, step.clusterId(), step.number(), step.action(), list(step.nodes()),
            step.text(), list(step.commands())));
    }

    private static String list(List<?> values) {
        return values.stream().map(String::valueOf).collect(Collectors.joining(";"));
    }

    private void add(String clusterId, FindingLine finding) {
        add(Table.FINDINGS, clusterId, finding.severity().toString(), finding.ruleId(), finding.what(), finding.where());
    }

    private void add(String clusterId, LoggedChange logged) {
        for (Difference difference : logged.change().differences()) {
            add(Table.CHANGES, clusterId, logged.change().at().timestamp(), logged.change().at().offset(),
                logged.status().toString(), logged.change().entity().kind().toString(), logged.change().entity().name(),
                logged.change().action().toString().toLowerCase(Locale.ROOT), difference.attribute(), text(difference.before()),
                text(difference.after()));
        }
    }

    private static String text(Value value) {
        return value == Value.NONE ? null : value.toString();
    }

    private void add(Table table, String clusterId, Object... values) {
        List<Object> row = new ArrayList<>(List.of(stored.day(copy.newest()), stored.name(), clusterId));
        row.addAll(Arrays.asList(values));
        row.addAll(List.of(stored.location(), copy.newest(), copy.bytes()));
        rows.get(table).add(RowFactory.create(row.toArray()));
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
        }
    }
}
