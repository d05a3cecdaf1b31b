package kraftaudit.audit.cli;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import kraftaudit.audit.DiskUsage;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.cli.shell.Formats;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.disk.Disks;
import kraftaudit.audit.facts.disk.Usage;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.remedy.tools.KafkaTools;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.Family;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.verdict.answers.NextCommand;
import kraftaudit.audit.views.audit.TriageText;
import kraftaudit.audit.views.disk.DiskDocument;
import kraftaudit.audit.views.disk.DiskText;
import kraftaudit.reader.threads.SecondThread;
import kraftaudit.replay.CaptureHistory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Why a disk is full, and what retention will delete. */
@Command(addMethodSubcommands = false, name = "disk", header = "what fills a log directory, and what retention will delete",
    synopsisHeading = "Usage: ", customSynopsis = "kraft-audit disk [options] PATH...",
    description = {"", "Lists the bytes of each log directory by topic and kind, what the retention settings allow, what",
        "blocks deletion or compaction, and what the next start deletes. It reads no message.",
        "Only an archive of `kraft-audit collect` shows the size of the disk and its free space.", ""},
    footer = {"", "Examples:", "  kraft-audit disk broker2.tar", "  kraft-audit disk --at 2026-12-28T08:00Z broker2.tar",
        "  kraft-audit disk --format csv /captures/incident-42 > disk.csv"})
final class DiskCommand extends CaptureCommand {
    @Mixin
    private FormatOption format;

    @Option(names = "--at", paramLabel = "TIME", converter = MomentConverter.class,
        description = "the time of the next start, such as 2026-12-28T08:00Z (default: the time of the copy)")
    private Optional<Moment> at = Optional.empty();

    @Option(names = "--broker", paramLabel = "ID", converter = InputOptions.NodeIdConverter.class,
        description = "only the log directories of this node")
    private Optional<Integer> broker = Optional.empty();

    @Option(names = "--details", description = "text: every topic and kind, not only the largest")
    private boolean details;

    @Mixin
    private FailOnOption failOn;

    @Override
    public Formats formats() {
        return new Formats(DiskDocument.TABLE.header(), Map.of("disk", DiskDocument.class));
    }

    @Override
    void check() throws WrongUsage {
        if (at.filter(moment -> moment instanceof Moment.Offset || moment instanceof Moment.AtRecord).isPresent()) {
            throw new WrongUsage("--at: expected the time of the start, such as 2026-12-28T08:00Z, but got an offset");
        }
    }

    @Override
    int answer(CaptureInput capture) throws IOException, WrongUsage {
        AuditReport report = checkWhileMeasuring(capture);
        Answers answers = PlanFolder.answers(report, Optional.empty());
        Map<DiskUsage, KafkaTools> all = new LinkedHashMap<>();
        List<DiskDocument.ClusterDisks> clusters = new ArrayList<>();
        for (CaptureHistory cluster : capture.clusters()) {
            List<DiskUsage> directories = Usage.of(capture.analysis(cluster).orThrow(), start(cluster)).stream()
                .filter(usage -> broker.isEmpty() || usage.node().orElse(-1) == broker.get()).toList();
            KafkaTools tools = new KafkaTools(capture.analysis(cluster));
            directories.forEach(usage -> all.put(usage, tools));
            clusters.add(DiskDocument.ClusterDisks.of(String.join(";", cluster.clusterIds()), directories, tools));
        }
        print(switch (format.format()) {
            case TEXT -> text(answers.shownBy("disk"), all);
            case CSV -> DiskDocument.of(clusters, answers.triage()).csv(csvForm());
            case JSON -> json(DiskDocument.of(clusters, answers.triage()));
        });
        if (all.isEmpty() && broker.isPresent()) {
            tellOfMissing(List.of("No log directory of node " + broker.get() + " is in the capture."));
        }
        return failOn.exitCode(() -> report.findings().stream().filter(DiskCommand::isAboutDisks));
    }

    /** Much of an audit uses one processor, and asking for the length of every file takes about as long. */
    private static AuditReport checkWhileMeasuring(CaptureInput capture) {
        AtomicBoolean checking = new AtomicBoolean(true);
        try (SecondThread second = new SecondThread()) {
            List<Disks> disks = capture.analyses().stream().map(Disks::of).toList();
            second.execute(() -> disks.forEach(ofCluster -> ofCluster.measureAhead(checking::get)));
            AuditReport report = Rules.check(capture);
            checking.set(false);
            second.finish();
            return report;
        }
    }

    private OptionalLong start(CaptureHistory cluster) throws IOException {
        if (at.isPresent() && at.get() instanceof Moment.Time given) {
            return OptionalLong.of(given.time().toEpochMilli());
        }
        return at.isPresent() ? at.get().time(cluster) : OptionalLong.empty();
    }

    static boolean isAboutDisks(Finding finding) {
        return finding.rule().family() == Family.D;
    }

    private String text(Answers answers, Map<DiskUsage, KafkaTools> all) throws WrongUsage {
        Page page = new Page(output().style());
        long pressing = answers.triage().diagnoses().stream().filter(diagnosis -> diagnosis.urgency().isPressing()).count();
        if (answers.triage().diagnoses().stream().flatMap(diagnosis -> diagnosis.findings().stream())
            .anyMatch(DiskCommand::isAboutDisks)) {
            TriageText.write(page, answers, NextCommand.paths(input().paths(), readingOptions()), false);
        } else if (!all.isEmpty()) {
            page.line(0, 2, DiskText.lead(List.copyOf(all.keySet())) + (pressing == 0 ? ""
                : " `kraft-audit audit` reports " + Names.count(pressing, "other problem") + "."));
        }
        all.forEach((usage, tools) -> DiskText.write(page, usage, tools, details));
        return page.toString();
    }
}
