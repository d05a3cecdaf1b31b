package kraftaudit.gui;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kraftaudit.audit.Profiles;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.gui.model.Session;
import kraftaudit.gui.model.Work;
import kraftaudit.gui.widgets.WindowServices;

/**
 * Keeps the files, the period and the statements of a tab for the next time that the same PATHs are opened. Whether the nodes
 * were stopped is not kept, because that can be wrong for the next copies in the same folder.
 *
 * @param given the services that the tab was opened with
 */
record KeptWork(List<Path> opened, WindowServices given) {
    private static final String PROFILE = "--profile=";
    private static final String LOG_ZONE = "--log-zone=";
    private static final Pattern OFFSET = Pattern.compile("(?<=-at-)[0-9]{1,18}");

    /** Empty if there is none, or if the command line asks a question of its own. */
    Optional<Work> saved() {
        try {
            Optional<Work> saved = given.notes().work(opened).filter(_ -> given.verdict().equals(ComplianceRequest.DEFAULT));
            Optional<Path> gone = saved.stream().flatMap(work -> work.paths().stream()).filter(Files::notExists).findFirst();
            gone.ifPresent(path -> given.status().accept("Your earlier statements were not restored, because " + path
                + " is gone."));
            return saved.filter(work -> gone.isEmpty() && !work.paths().isEmpty());
        } catch (IOException unreadable) {
            given.status().accept("Your earlier statements could not be read: " + unreadable.getMessage());
            return Optional.empty();
        }
    }

    /** The command line counts before a saved option. */
    WindowServices reading(Work work) {
        WindowServices services = given;
        for (String option : work.options()) {
            if (option.startsWith(PROFILE) && lacks("--profile")) {
                services = withProfile(services, option.substring(PROFILE.length()));
            } else if (option.startsWith(LOG_ZONE) && lacks("--log-zone")) {
                services = withZone(services, option.substring(LOG_ZONE.length()));
            }
        }
        return services;
    }

    private static WindowServices withProfile(WindowServices services, String name) {
        try {
            return services.withProfile(Profiles.find(name));
        } catch (Profiles.BadProfile _) {
            return services;
        }
    }

    private static WindowServices withZone(WindowServices services, String zone) {
        try {
            return services.withLogZone(ZoneId.of(zone));
        } catch (DateTimeException _) {
            return services;
        }
    }

    private boolean lacks(String option) {
        return given.options().stream().noneMatch(word -> word.startsWith(option));
    }

    /** A statement about every moment is left out, because it would also cover the moments in later copies. */
    Optional<Work> of(List<Path> paths, WindowServices now, Session.Question asked, Loading.Loaded loaded) {
        Map<String, String> accepted = new HashMap<>(asked.accepted());
        accepted.remove("unwitnessed");
        Session.Question question = new Session.Question(asked.since(), asked.until(), asked.expectedVoters(), accepted);
        List<String> options = now.options().stream().filter(option -> !given.options().contains(option))
            .filter(option -> option.startsWith(PROFILE) || option.startsWith(LOG_ZONE)).toList();
        Work work = new Work(paths, options, question, logsOf(loaded, question));
        return Optional.of(work).filter(_ -> !work.equals(new Work(opened, List.of(), Session.Question.NONE, work.logs())));
    }

    void save(Optional<Work> work) {
        try {
            given.notes().keep(opened, work);
        } catch (IOException refused) {
            given.status().accept("Your statements could not be saved; save the session instead (Ctrl+S): "
                + refused.getMessage());
        }
    }

    /**
     * The id of a statement ends with an offset, which means something else in another log. So this names each log, with the
     * times that it has at those offsets.
     */
    static String logsOf(Loading.Loaded loaded, Session.Question question) {
        List<Long> offsets = question.accepted().keySet().stream().sorted()
            .flatMap(id -> OFFSET.matcher(id).results().map(found -> Long.valueOf(found.group()))).toList();
        return loaded.clusters().stream().map(cluster -> cluster.timeline().clusterId() + " "
            + Generations.key(cluster.analysis())
            + offsets.stream().map(offset -> (long) cluster.timeline().clock().timeAt(offset)).toList())
            .collect(Collectors.joining("\n"));
    }
}
