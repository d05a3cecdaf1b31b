package kraftaudit.gui;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.Profiles;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.gui.model.Session;
import kraftaudit.gui.model.Statement;
import kraftaudit.gui.model.Work;
import kraftaudit.gui.text.NodeIds;
import kraftaudit.gui.widgets.WindowServices;

/**
 * Keeps the files, the period and the statements of a tab for the next time that the same PATHs are opened. Whether the nodes
 * were stopped is not kept, because that can be wrong for the next copies in the same folder.
 *
 * @param given the services that the tab was opened with
 */
record KeptWork(List<Path> opened, WindowServices given) {
    private enum Kept {
        PROFILE("--profile"), LOG_ZONE("--log-zone"), STATIC_VOTERS("--static-voters");

        private final String option;

        Kept(String option) {
            this.option = option;
        }

        Optional<String> valueIn(List<String> options) {
            return options.stream().filter(this::isGivenBy).map(given -> given.substring(option.length() + 1)).findFirst();
        }

        boolean isGivenBy(String argument) {
            return argument.startsWith(option + "=");
        }

        WindowServices appliedTo(WindowServices services, String value) throws Profiles.BadProfile {
            return switch (this) {
                case PROFILE -> services.withProfile(Profiles.find(value));
                case LOG_ZONE -> services.withLogZone(ZoneId.of(value));
                case STATIC_VOTERS -> services.withStaticVoters(NodeIds.read(value).orElseThrow(IllegalArgumentException::new));
            };
        }
    }

    /**
     * Saved work, as far as it can still be used.
     *
     * @param leftOut a sentence for each part that cannot
     */
    record Resumed(Work work, List<Path> paths, WindowServices reading, List<String> leftOut) {
        boolean isAbout(Loading.Loaded loaded) {
            return loaded.clusterIds().stream().anyMatch(work.clusterIds()::contains);
        }

        /** For the status line, with the exceptions first. */
        String report(boolean hasUnusedStatements) {
            List<String> sentences = new ArrayList<>(leftOut);
            if (hasUnusedStatements) {
                sentences.add("Not all of your statements apply to these copies; the verdict lists them.");
            }
            sentences.add(sentences.isEmpty() ? "Your earlier files, period and statements were restored. The verdict has them."
                : "The rest of your earlier work was restored.");
            return String.join(" ", sentences);
        }
    }

    /** Empty if there is none, or if the command line asks a question of its own. */
    Optional<Resumed> saved() {
        try {
            return given.notes().work(opened).filter(_ -> given.verdict().equals(ComplianceRequest.DEFAULT)).map(this::resumed);
        } catch (IOException unreadable) {
            given.status().accept("Your earlier statements could not be read: " + unreadable.getMessage());
            return Optional.empty();
        }
    }

    /** The command line counts before a saved option. */
    private Resumed resumed(Work work) {
        List<String> leftOut = new ArrayList<>();
        work.paths().stream().filter(Files::notExists).forEach(gone -> leftOut.add(gone + " is gone, and was left out."));
        WindowServices services = given;
        for (Kept kept : Kept.values()) {
            Optional<String> value = kept.valueIn(work.options()).filter(_ -> kept.valueIn(given.options()).isEmpty());
            try {
                services = value.isPresent() ? kept.appliedTo(services, value.get()) : services;
            } catch (Profiles.BadProfile unusable) {
                leftOut.add("Your statement about KIP-1262 was not restored: " + unusable.getMessage() + ".");
            } catch (DateTimeException | IllegalArgumentException _) {
                leftOut.add("The saved option " + kept.option + " was not restored, because " + value.get() + " is not valid.");
            }
        }
        List<Path> paths = work.paths().stream().filter(Files::exists).toList();
        return new Resumed(work, paths.isEmpty() ? opened : paths, services, leftOut);
    }

    /** Empty if the user has added nothing. */
    Optional<Work> of(List<Path> paths, WindowServices now, Session.Question asked, List<Statement> statements,
        Loading.Loaded loaded) {
        List<String> options = now.options().stream().filter(option -> !given.options().contains(option))
            .filter(option -> Stream.of(Kept.values()).anyMatch(kept -> kept.isGivenBy(option))).toList();
        Work work = new Work(paths, options, asked.withoutStatements(), statements, loaded.clusterIds());
        return Optional.of(work)
            .filter(_ -> !work.equals(new Work(opened, List.of(), Session.Question.NONE, List.of(), work.clusterIds())));
    }

    void save(Optional<Work> work) {
        try {
            given.notes().keep(opened, work);
        } catch (IOException refused) {
            given.status().accept("Your statements could not be saved; save the session instead (Ctrl+S): "
                + refused.getMessage());
        }
    }
}
