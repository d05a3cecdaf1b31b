package kraftaudit.gui.model;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/** Saves the notes and the {@link Work} next to the settings of the window, so that nothing is lost when it closes. */
public record KeptNotes(Path folder) {
    /** Stands in the place of a cluster id. */
    private static final String WORK = "\nwork";

    private Path file(List<Path> paths, String clusterId) {
        String name = paths.stream().map(path -> path.toAbsolutePath().normalize().toString())
            .collect(Collectors.joining("\n", "", "\n" + clusterId));
        return folder.resolve(UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)) + ".json");
    }

    /** The saved notes about a cluster together with the notes of a session. */
    public List<Session.Note> with(List<Session.Note> brought, List<Path> paths, String clusterId) throws IOException {
        Path file = file(paths, clusterId);
        List<Session.Note> all = new ArrayList<>(brought);
        if (Files.exists(file)) {
            Session.read(file).notes().stream().filter(note -> !all.contains(note)).forEach(all::add);
        }
        return all;
    }

    /** Saves the notes of a session. */
    public void write(Session session, String clusterId) throws IOException {
        Path file = file(session.paths(), clusterId);
        if (session.notes().isEmpty()) {
            Files.deleteIfExists(file);
        } else {
            Files.createDirectories(folder);
            Output.write(file, session.toJson(), List.of());
        }
    }

    /** @param opened the PATHs that the tab was opened with */
    public Optional<Work> work(List<Path> opened) throws IOException {
        Path file = file(opened, WORK);
        return Files.exists(file) ? Optional.of(Work.read(file)) : Optional.empty();
    }

    public void keep(List<Path> opened, Optional<Work> work) throws IOException {
        if (work.isEmpty()) {
            Files.deleteIfExists(file(opened, WORK));
        } else {
            Files.createDirectories(folder);
            Output.write(file(opened, WORK), work.get().toJson(), List.of());
        }
    }
}
