package kraftaudit.gui.widgets;

import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.gui.model.KeptNotes;
import kraftaudit.reader.archive.ArchiveLimits;
import kraftaudit.reader.record.Profile;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.textlog.LogZones;

/**
 * What a tab needs. It shares all of it with the others, until the user says whether its nodes were stopped.
 *
 * @param settings   how captures are read
 * @param options    the options of the command line that gave these settings, for the commands of the plan
 * @param limits     for unpacking archives
 * @param audit      applies the rules
 * @param status     shows a text in the status line
 * @param background runs look-ups that read files outside of the window's thread
 * @param queries    runs searches and sorts, which must not wait for those
 */
public record WindowServices(Pipe.Settings settings, List<String> options, ArchiveLimits limits,
                      Function<CaptureInput, AuditReport> audit, KeptNotes notes, Sheets sheets, Consumer<String> status,
                      Saver saver, Executor background, Executor queries, ComplianceRequest verdict,
                      boolean isOfRedactedCopy) {
    public static final String STOPPED = "--stopped";
    public static final String RUNNING = "--running";

    /** The same with {@link #STOPPED}, with {@link #RUNNING}, or with neither. */
    public WindowServices nodes(List<String> flags) {
        ReplayOptions old = settings.options();
        return reading(settings.profile(), new ReplayOptions(flags.contains(STOPPED), old.highWatermark(), old.staticVoters(),
            List.of(), flags.contains(RUNNING), List.of()), settings.logZones(), List.of(STOPPED, RUNNING), flags);
    }

    public WindowServices withProfile(Profile profile) {
        return reading(profile, settings.options(), settings.logZones(), List.of("--profile"),
            List.of("--profile=" + profile.name()));
    }

    public WindowServices withoutProfile() {
        return reading(Pipe.Settings.defaults().profile(), settings.options(), settings.logZones(), List.of("--profile"),
            List.of());
    }

    /** For all text logs that show no zone. */
    public WindowServices withLogZone(ZoneId zone) {
        return reading(settings.profile(), settings.options(), new LogZones(Optional.of(zone), Map.of()), List.of("--log-zone"),
            List.of("--log-zone=" + zone.getId()));
    }

    /** @param voters empty to withdraw the statement */
    public WindowServices withStaticVoters(List<Integer> voters) {
        ReplayOptions old = settings.options();
        return reading(settings.profile(), new ReplayOptions(old.stopped(), old.highWatermark(), voters, old.stoppedNodes(),
            old.running(), old.runningNodes()), settings.logZones(), List.of("--static-voters"), voters.isEmpty() ? List.of()
            : List.of(voters.stream().map(String::valueOf).collect(Collectors.joining(",", "--static-voters=", ""))));
    }

    /** @param dropped the names of the options that the added ones replace */
    private WindowServices reading(Profile profile, ReplayOptions known, LogZones zones, List<String> dropped,
        List<String> added) {
        Pipe.Settings next = new Pipe.Settings(profile, settings.schemas(), known, settings.threads(), zones,
            settings.readsTextLogs());
        List<String> words = Stream.concat(options.stream().filter(word -> dropped.stream().noneMatch(word::startsWith)),
            added.stream()).toList();
        return new WindowServices(next, words, limits, audit, notes, sheets, status, saver, background, queries, verdict,
            isOfRedactedCopy);
    }

    /** For a tab whose verdict has options. */
    public WindowServices asking(ComplianceRequest request) {
        return new WindowServices(settings, options, limits, audit, notes, sheets, status, saver, background, queries, request,
            isOfRedactedCopy);
    }

    /** For a tab that has loaded its capture. The exports of a redacted copy say that they are of one. */
    public WindowServices of(Answers answers) {
        return new WindowServices(settings, options, limits, audit, notes, sheets, status, saver, background, queries, verdict,
            answers.isOfRedactedCopy());
    }

    public CsvForm csvForm() {
        return new CsvForm(false, isOfRedactedCopy);
    }

    /** Asks for a file, and writes it outside of the window's thread. */
    public interface Saver {
        void save(String name, Supplier<byte[]> content);
    }
}
