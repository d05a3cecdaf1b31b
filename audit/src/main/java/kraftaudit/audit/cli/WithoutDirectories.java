package kraftaudit.audit.cli;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.CaptureInput;
import kraftaudit.audit.English;
import kraftaudit.audit.logs.ChosenLogs;
import kraftaudit.audit.logs.LogsText;
import kraftaudit.audit.report.Page;
import kraftaudit.audit.report.Style;
import kraftaudit.audit.settings.Acceptance;
import kraftaudit.audit.settings.Doubt;
import kraftaudit.audit.settings.Refusal;
import kraftaudit.audit.settings.Releases;
import kraftaudit.audit.upgrades.Release;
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
        settings.forEach(file -> settings(page, file, upgrade.filter(Releases.any().possible()::contains)));
        files.stream().filter(file -> file.kind() == FileKind.SYMBOLIC_LINK && FileNames.isSettings(file.ownName()))
            .forEach(link -> page.line(0, 2, link.name() + " is a symbolic link, which is not followed."));
        if (settings.isEmpty() && hasLogs) {
            page.line(0, 2, "Only text logs were found, so nothing else was audited. Add the nodes' log directories.");
        } else if (settings.isEmpty()) {
            page.line(0, 2, "Nothing was audited, because no log directory, text log or setting of Kafka was found.");
        } else if (settings.stream().allMatch(WithoutDirectories::isCollected)) {
            page.line(0, 2, "collect found no formatted log directory, so nothing else was audited. If it was given the "
                + "directories of log.dirs, Kafka does not start: mount the disk or, for a new node, run kafka-storage.sh format "
                + "with the cluster's id.");
        } else {
            page.line(0, 2, "No formatted log directory was found, so nothing else was audited. Add the nodes' log directories. "
                + "If one has no meta.properties on the node either, Kafka does not start: mount its disk or, for a new node, "
                + "run kafka-storage.sh format with the cluster's id.");
        }
        return page.toString();
    }

    private static boolean isCollected(FileReading<ServerSettings> file) {
        return file.value().filter(settings -> settings.form() == ServerSettings.Form.COLLECTED).isPresent();
    }

    private static void settings(Page page, FileReading<ServerSettings> file, Optional<Release> release) {
        List<Release> releases = release.map(List::of).orElse(Releases.any().possible());
        String kafka = release.map(known -> "Kafka " + known).orElse("Kafka");
        String own = file.file().name();
        String verb = file.notRead() ? " could not be read: " : " has ";
        file.oddities().forEach(oddity -> page.line(0, 2, own + verb + oddity.found() + "."));
        Optional<String> variables = file.value().flatMap(settings -> settings.overriddenIn().values().stream().findFirst());
        String name = own + variables.map(other -> " and " + other).orElse("");
        file.value().map(settings -> Acceptance.of(settings, releases)).ifPresent(acceptance -> {
            if (!acceptance.refusals().isEmpty()) {
                page.line(0, 2, kafka + " does not start with " + name + ":");
                acceptance.refusals().stream().map(Refusal::what).forEach(what -> page.line(2, 4, what));
            } else {
                List<String> doubts = acceptance.doubts().stream().map(Doubt::words).toList();
                page.line(0, 2, "No value in " + name + " is one that " + (release.isEmpty() ? "every release of " : "")
                    + kafka + " refuses."
                    + (doubts.isEmpty() ? "" : " Not examined: " + English.and(doubts) + "."));
            }
        });
        page.blank();
    }
}
