package kraftaudit.audit.cli;

import java.util.List;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.views.logs.ChosenLogs;
import kraftaudit.audit.views.logs.LogsText;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.ServerSettings;

/** What {@code audit} says about a capture that has text logs or settings, but no formatted log directory. */
final class WithoutDirectories {
    private WithoutDirectories() {
    }

    static String text(CaptureInput capture, SettingsAlone alone, PeriodOptions period, boolean details, Style style)
        throws WrongUsage {
        Page page = new Page(style);
        List<CapturedFile> files = capture.capture().others();
        boolean hasLogs = files.stream().anyMatch(file -> file.kind() == FileKind.TEXT_LOG);
        if (hasLogs) {
            PeriodOptions.Times times = LogsCommand.times(period, capture.textLogs());
            LogsText.write(page, ChosenLogs.of(capture.textLogs(), List.of(), ChosenLogs.Filter.between(times.from(),
                    times.until())),
                details, List.of());
        }
        if (!alone.nodes().isEmpty()) {
            answer(hasLogs ? page.blank() : page, alone);
        }
        alone.remarks().forEach(remark -> page.line(0, 2, remark));
        if (alone.nodes().isEmpty() && hasLogs) {
            page.line(0, 2, "Only text logs were found, so nothing else was audited. Add the nodes' log directories.");
        } else if (alone.nodes().isEmpty() && !alone.remarks().isEmpty()) {
            page.line(0, 2, "Nothing was audited.");
        } else if (alone.nodes().isEmpty()) {
            page.line(0, 2, "Nothing was audited, because no log directory, text log or setting of Kafka was found.");
        } else if (alone.nodes().stream().map(SettingsAlone.Node::file).allMatch(WithoutDirectories::isCollected)) {
            page.line(0, 2, "collect found no formatted log directory, so nothing else was audited. If it was given the "
                + "directories of log.dirs, Kafka does not start: mount the disk. If the disk is new, add the copies of the "
                + "controllers, which show how to format it safely.");
        } else {
            page.line(0, 2, "No formatted log directory was found, so nothing else was audited. Host names, ports and "
                + "certificates were not tested.");
            alone.quorums().stream().map(ConfiguredQuorum::howToFormat).distinct().forEach(how -> page.line(0, 2, how));
        }
        return page.toString();
    }

    private static boolean isCollected(FileReading<ServerSettings> file) {
        return file.value().filter(settings -> settings.form() == ServerSettings.Form.COLLECTED).isPresent();
    }

    private static void answer(Page page, SettingsAlone alone) {
        page.line(0, 0, alone.headline()).blank();
        alone.nodes().stream().filter(node -> !node.acceptance().refusals().isEmpty()).forEach(node -> {
            page.line(0, 2, kafka(node) + " does not start with " + node.name() + ":");
            node.acceptance().refusals().forEach(refusal -> page.line(2, 4, refusal.what()));
            if (!node.unset().isEmpty()) {
                page.line(2, 4, "Assumed to be unset: " + English.and(node.unset()) + ".");
            }
        });
        alone.findings().forEach(finding -> page.line(0, 2, (finding.message() + " " + finding.fix()).strip()));
        alone.nodes().stream().filter(node -> node.acceptance().refusals().isEmpty()).forEach(node -> {
            List<String> doubts = node.notExamined();
            String scope = node.release().isPresent() ? " for " + kafka(node) + "."
                : ". The Kafka release is unknown, so a value counts as valid if any release accepts it.";
            page.line(0, 2, "No invalid value was found in " + node.name() + scope
                + (doubts.isEmpty() ? "" : " Not examined: " + String.join("; ", doubts) + "."));
        });
        alone.quorums().forEach(quorum -> page.line(0, 2, quorum.description()));
        if (!alone.absent().isEmpty()) {
            page.line(0, 2, "controller.quorum.voters lists " + Names.nodes("node", alone.absent())
                + ", whose settings were not given to the audit.");
        }
        page.blank();
    }

    private static String kafka(SettingsAlone.Node node) {
        return node.release().map(known -> "Kafka " + known).orElse("Kafka");
    }
}
