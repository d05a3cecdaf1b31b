package kraftaudit.audit.cli;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import kraftaudit.audit.CaptureInput;
import kraftaudit.audit.English;
import kraftaudit.audit.diagnosis.UnusedSettings;
import kraftaudit.audit.logs.ChosenLogs;
import kraftaudit.audit.logs.LogsText;
import kraftaudit.audit.report.Page;
import kraftaudit.audit.report.Style;
import kraftaudit.audit.settings.Doubt;
import kraftaudit.audit.settings.Releases;
import kraftaudit.audit.start.Problem;
import kraftaudit.audit.upgrades.Release;
import kraftaudit.audit.words.IncidentWords;
import kraftaudit.audit.words.Names;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.capture.FileNames;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.node.NodeCopies;

/** What {@code audit} says about a capture that has text logs or settings, but no formatted log directory. */
final class WithoutDirectories {
    private WithoutDirectories() {
    }

    /** @param upgrade the release that the settings are checked for; without it, every release */
    static String text(CaptureInput capture, Optional<Release> upgrade, PeriodOptions period, boolean details, Style style)
        throws WrongUsage {
        Page page = new Page(style);
        List<CapturedFile> files = capture.capture().others();
        boolean hasLogs = files.stream().anyMatch(file -> file.kind() == FileKind.TEXT_LOG);
        if (hasLogs) {
            PeriodOptions.Times times = LogsCommand.times(period, capture.textLogs());
            LogsText.write(page, ChosenLogs.of(capture.textLogs(), ChosenLogs.Filter.between(times.from(), times.until())),
                details);
        }
        List<FileReading<ServerSettings>> settings = NodeCopies.settingsAmong(files);
        SettingsAlone alone = SettingsAlone.of(settings, upgrade.filter(Releases.any().possible()::contains), capture.schemas(),
            capture.profile());
        List<CapturedFile> lookalikes = UnusedSettings.lookalikes(files, settings);
        if (!alone.nodes().isEmpty()) {
            answer(hasLogs ? page.blank() : page, alone, !lookalikes.isEmpty() || alone.nodes().size() < settings.size());
        }
        for (FileReading<ServerSettings> file : settings) {
            String verb = file.value().isEmpty() ? " could not be read: " : " has ";
            file.oddities().forEach(oddity -> page.line(0, 2, file.file().name() + verb + oddity.found() + "."));
        }
        lookalikes.forEach(file -> page.line(0, 2, file.name() + " looks like settings, but is not named like them and was "
            + "not used. Give it as a PATH."));
        files.stream().filter(file -> file.kind() == FileKind.SYMBOLIC_LINK && FileNames.isSettings(file.ownName()))
            .forEach(link -> page.line(0, 2, link.name() + " is a symbolic link, which is not followed."));
        if (alone.nodes().isEmpty() && hasLogs) {
            page.line(0, 2, "Only text logs were found, so nothing else was audited. Add the nodes' log directories.");
        } else if (alone.nodes().isEmpty() && (!settings.isEmpty() || !lookalikes.isEmpty())) {
            page.line(0, 2, "Nothing was audited.");
        } else if (settings.isEmpty()) {
            page.line(0, 2, "Nothing was audited, because no log directory, text log or setting of Kafka was found.");
        } else if (settings.stream().allMatch(WithoutDirectories::isCollected)) {
            page.line(0, 2, "collect found no formatted log directory, so nothing else was audited. If it was given the "
                + "directories of log.dirs, Kafka does not start: mount the disk or, for a new node, run kafka-storage.sh format "
                + "with the cluster's id.");
        } else {
            page.line(0, 2, "No formatted log directory was found, so nothing else was audited. Host names, ports and "
                + "certificates were not tested. A new node must also be formatted with kafka-storage.sh and the cluster's id, "
                + "unless its container image does that.");
        }
        return page.toString();
    }

    private static boolean isCollected(FileReading<ServerSettings> file) {
        return file.value().filter(settings -> settings.form() == ServerSettings.Form.COLLECTED).isPresent();
    }

    private static void answer(Page page, SettingsAlone alone, boolean hasUnused) {
        SettingsAlone.Answer answer = alone.answer();
        page.line(0, 0, switch (hasUnused && answer == SettingsAlone.Answer.NO_OBSTACLE ? SettingsAlone.Answer.UNKNOWN : answer) {
            case REFUSED -> "Kafka will not start with these settings.";
            case IMPAIRED -> "Each node accepts its settings, but the cluster will not work as it should.";
            case UNKNOWN -> "Nothing was found that keeps Kafka from starting, but some settings could not be checked.";
            case NO_OBSTACLE -> "Nothing in these settings keeps Kafka from starting.";
        }).blank();
        alone.nodes().stream().filter(node -> !node.acceptance().refusals().isEmpty()).forEach(node -> {
            page.line(0, 2, kafka(node) + " does not start with " + name(node) + ":");
            node.acceptance().refusals().forEach(refusal -> page.line(2, 4, refusal.what()));
        });
        alone.together().stream().map(WithoutDirectories::sentences).distinct().forEach(words -> page.line(0, 2, words));
        alone.nodes().stream().flatMap(node -> IgnoredVariable.of(node.file().value().orElseThrow()).stream()).distinct()
            .forEach(variable -> page.line(0, 2, variable.name() + " has no effect. Did you mean " + variable.meant() + "?"));
        alone.nodes().stream().filter(node -> node.acceptance().refusals().isEmpty()).forEach(node -> {
            List<String> doubts = node.acceptance().doubts().stream().map(Doubt::words).distinct().toList();
            String scope = node.release().isPresent() ? " for " + kafka(node) + "."
                : ". The Kafka release is unknown, so a value counts as valid if any release accepts it.";
            page.line(0, 2, "No invalid value was found in " + name(node) + scope
                + (doubts.isEmpty() ? "" : " Not examined: " + English.and(doubts) + "."));
        });
        if (!alone.absent().isEmpty()) {
            page.line(0, 2, "controller.quorum.voters lists " + Names.nodes("node", alone.absent())
                + ", whose settings were not given to the audit.");
        }
        page.blank();
    }

    private static String sentences(Problem problem) {
        return IncidentWords.sentence(problem.what())
            + problem.fix().stream().map(step -> " " + step.words()).collect(Collectors.joining());
    }

    private static String kafka(SettingsAlone.Node node) {
        return node.release().map(known -> "Kafka " + known).orElse("Kafka");
    }

    private static String name(SettingsAlone.Node node) {
        return UnusedSettings.name(node.file()) + node.file().value().stream()
            .flatMap(settings -> settings.overriddenIn().values().stream()).findFirst().map(other -> " and " + other).orElse("");
    }
}
