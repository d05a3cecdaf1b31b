package kraftaudit.audit.cli;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import kraftaudit.audit.print.Json;
import kraftaudit.audit.print.WithNotice;
import kraftaudit.audit.views.status.NodeStatus;
import kraftaudit.audit.views.status.StatusDocument;
import kraftaudit.audit.views.status.StatusMetrics;
import kraftaudit.audit.views.status.StatusText;
import picocli.CommandLine.Option;

/** The options of {@code collect --status}, and its answer. */
final class StatusOptions {
    enum Format {
        TEXT, JSON, PROMETHEUS;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Option(names = "--status", description = "say whether collecting into these folders works")
    private boolean wanted;

    @Option(names = "--max-age", paramLabel = "DURATION", converter = EvidenceOptions.AgeConverter.class,
        description = "with --status: how old the last round may be (default 5m for a collector with --follow, otherwise 26h)")
    private Optional<Duration> maxAge = Optional.empty();

    @Option(names = "--format", paramLabel = "FORMAT", description = "with --status: ${COMPLETION-CANDIDATES} (default text)")
    private Format format;

    boolean isWanted() throws WrongUsage {
        if (!wanted && (maxAge.isPresent() || format != null)) {
            throw new WrongUsage("--max-age and --format need --status: kraft-audit collect --status FOLDER");
        }
        return wanted;
    }

    int print(List<Path> folders, PrintWriter out) {
        Instant now = Instant.now();
        List<NodeStatus> nodes = NodeStatus.of(folders, maxAge, now);
        out.print(switch (Objects.requireNonNullElse(format, Format.TEXT)) {
            case TEXT -> StatusText.of(nodes, now);
            case JSON -> Json.write(WithNotice.of(StatusDocument.of(nodes),
                nodes.stream().anyMatch(NodeStatus::isOfRedactedCopy)));
            case PROMETHEUS -> StatusMetrics.of(nodes);
        });
        return NodeStatus.allWork(nodes) ? ExitCode.NOTHING : ExitCode.FINDINGS;
    }
}
