package kraftaudit.gui.model;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.drawing.Layout;
import kraftaudit.gui.explore.SelectedMoment;
import kraftaudit.gui.model.Session.Question;
import kraftaudit.reader.text.Jackson;
import kraftaudit.replay.Status;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A saved view with its notes, to go on with later. It contains no part of the capture.
 *
 * @param paths   PATHs that were open
 * @param cluster which of their clusters, counted from 0
 * @param from    place at the left edge of the view
 * @param to      place at the right edge, above {@code from}
 * @param cursor  the selected high watermark, or the place of the selected time; empty for the end
 * @param pin     the pinned moment
 * @param selected identifies the selected item
 * @param choice  order of the lanes, and which are hidden
 * @param filter  what was hidden
 * @param notes   in the order of time
 * @param generation which log the view and its notes are about, if the cluster was restored or wiped; otherwise empty
 * @param reading  what was open below the timeline
 * @param question what the verdict was asked
 */
public record Session(List<Path> paths, int cluster, Axis axis, double from, double to, OptionalLong cursor,
    Optional<SelectedMoment> pin,
    Optional<String> selected, Layout.Choice choice, Filter filter, List<Note> notes, String generation,
    Reading reading, Question question) {
    private static final String KIND = "kraft-audit session";
    private static final int VERSION = 1;
    private static final long LONGEST = 16L << 20;

    public Session {
        paths = List.copyOf(paths);
        notes = List.copyOf(notes);
    }

    /**
     * @param moment the selected one; empty for the end
     * @param tab  the name of the tab; empty for the usual one
     * @param file the text log with the selected line; empty if none was selected
     */
    public record Reading(Optional<SelectedMoment> moment, String tab, String file, long line) {
        public static final Reading NONE = new Reading(Optional.empty(), "", "", 0);
    }

    /**
     * @param since as for {@code check --since}, in UTC; empty for the beginning
     * @param until the same for the end
     * @param accepted the operator's reasons, as for {@code check --accept}
     */
    public record Question(String since, String until, List<Integer> expectedVoters, Map<String, String> accepted) {
        public static final Question NONE = new Question("", "", List.of(), Map.of());

        public Question {
            expectedVoters = List.copyOf(expectedVoters);
            accepted = Map.copyOf(accepted);
        }

        public Question withoutStatements() {
            return new Question(since, until, expectedVoters, Map.of());
        }

        void write(ObjectNode json) {
            if (!since.isEmpty() || !until.isEmpty()) {
                json.put("since", since).put("until", until);
            }
            expectedVoters.forEach(voter -> json.withArray("expectedVoters").add(voter));
            new TreeMap<>(accepted).forEach((id, reason) -> json.withObject("/accepted").put(id, reason));
        }

        static Question read(JsonNode json) {
            return new Question(json.path("since").asString(""), json.path("until").asString(""),
                texts(json, "expectedVoters").stream().map(Integer::valueOf).toList(), json.path("accepted").properties().stream()
                    .collect(Collectors.toMap(Map.Entry::getKey, reason -> reason.getValue().asString(""))));
        }
    }

    public Session with(Reading other) {
        return new Session(paths, cluster, axis, from, to, cursor, pin, selected, choice, filter, notes, generation, other,
            question);
    }

    public Session with(Question other) {
        return new Session(paths, cluster, axis, from, to, cursor, pin, selected, choice, filter, notes, generation, reading,
            other);
    }

    public record Note(SelectedMoment at, String text) {
    }

    /** The fields that hold one moment. Releases before 0.9.0 gave notes and pins only a high watermark. */
    private record MomentFields(String highWatermark, String generation, String time) {
        static final MomentFields CURSOR = new MomentFields("cursor", "cursorGeneration", "time");
        static final MomentFields PIN = new MomentFields("pin", "pinGeneration", "pinTime");
        static final MomentFields NOTE = new MomentFields("offset", "generation", "time");

        ObjectNode write(SelectedMoment moment, ObjectNode json) {
            return switch (moment) {
                case SelectedMoment.Time(long millis) -> json.put(time, millis);
                case SelectedMoment.HighWatermark(long value, String log) when log.isEmpty() -> json.put(highWatermark, value);
                case SelectedMoment.HighWatermark(long value, String log) -> json.put(highWatermark, value).put(generation, log);
                case SelectedMoment.End _ -> json;
            };
        }

        Optional<SelectedMoment> read(JsonNode json) {
            if (json.hasNonNull(time)) {
                return Optional.of(new SelectedMoment.Time(number(json, time).orElseThrow()));
            }
            return number(json, highWatermark).stream()
                .<SelectedMoment>mapToObj(value -> new SelectedMoment.HighWatermark(value, json.path(generation).asString("")))
                .findFirst();
        }
    }

    /** The session as a JSON document. */
    public byte[] toJson() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("kind", KIND).put("version", VERSION);
        ArrayNode all = json.putArray("paths");
        paths.forEach(path -> all.add(path.toString()));
        json.put("cluster", cluster).put("axis", axis.name()).put("from", from).put("to", to);
        if (!generation.isEmpty()) {
            json.put("generation", generation);
        }
        cursor.ifPresent(h -> json.put("cursor", h));
        pin.ifPresent(moment -> MomentFields.PIN.write(moment, json));
        selected.ifPresent(item -> json.put("selected", item));
        choice.pinned().forEach(json.putArray("pinnedLanes")::add);
        choice.order().forEach(json.putArray("laneOrder")::add);
        choice.folded().stream().sorted().forEach(json.putArray("foldedLanes")::add);
        choice.hidden().stream().sorted().forEach(json.putArray("hiddenLanes")::add);
        Filter.ALL.severities().stream().filter(k -> !filter.severities().contains(k)).sorted()
            .forEach(k -> json.withArray("withoutSeverities").add(k.name()));
        Filter.ALL.statuses().stream().filter(k -> !filter.statuses().contains(k)).sorted()
            .forEach(k -> json.withArray("withoutStatuses").add(k.name()));
        filter.without().stream().sorted().forEach(voter -> json.withArray("withoutVoters").add(voter));
        reading.moment().ifPresent(moment -> MomentFields.CURSOR.write(moment, json));
        if (!reading.tab().isEmpty()) {
            json.put("tab", reading.tab());
        }
        if (!reading.file().isEmpty()) {
            json.put("textLog", reading.file()).put("line", reading.line());
        }
        question.write(json);
        ArrayNode written = json.putArray("notes");
        notes.forEach(note -> MomentFields.NOTE.write(note.at(), written.addObject()).put("text", note.text()));
        return (json.toPrettyString() + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /** Whether a file begins like a session, of any version. A text log can be in JSON too. */
    public static boolean isSession(Path file) {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(100), StandardCharsets.UTF_8).contains('"' + KIND + '"');
        } catch (IOException unreadable) {
            return false;
        }
    }

    /**
     * Reads a session file.
     *
     * @throws IOException with a message of one line if the file cannot be read or is not a session
     */
    public static Session read(Path file) throws IOException {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw new IOException(file + " does not exist or cannot be read");
        }
        if (Files.size(file) > LONGEST) {
            throw new IOException(file + " is too large for a session");
        }
        try {
            JsonNode json = Jackson.MAPPER.readTree(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
            if (!json.path("kind").asString("").equals(KIND) || json.path("version").asInt(0) != VERSION) {
                throw new IOException(file + " is not a session that this version can read");
            }
            List<Path> paths = new ArrayList<>();
            for (String path : texts(json, "paths")) {
                paths.add(Path.of(path));
            }
            List<Note> notes = new ArrayList<>();
            json.path("notes").forEach(note -> notes.add(
                new Note(MomentFields.NOTE.read(note).orElse(SelectedMoment.END), note.path("text").asString(""))));
            Layout.Choice choice = new Layout.Choice(texts(json, "pinnedLanes"), texts(json, "laneOrder"),
                new HashSet<>(texts(json, "foldedLanes")),
                new HashSet<>(texts(json, "hiddenLanes")));
            return new Session(paths, Math.max(0, json.path("cluster").asInt(0)), Axis.valueOf(json.path("axis").asString("")),
                json.path("from").asDouble(0),
                json.path("to").asDouble(0), number(json, "cursor"), MomentFields.PIN.read(json),
                Optional.ofNullable(json.path("selected").stringValue(null)), choice, filter(json), notes,
                json.path("generation").asString(""), new Reading(MomentFields.CURSOR.read(json), json.path("tab").asString(""),
                    json.path("textLog").asString(""),
                    json.path("line").asLong(0)), Question.read(json));
        } catch (JacksonException | IllegalArgumentException broken) {
            String why = broken instanceof InvalidPathException ? "names a path that is not valid"
                : "is not a session: " + firstLine(broken);
            throw new IOException(file + " " + why, broken);
        }
    }

    private static Filter filter(JsonNode json) {
        Filter filter = Filter.ALL;
        for (String kind : texts(json, "withoutSeverities")) {
            filter = filter.with(Kind.valueOf(kind), false);
        }
        for (String status : texts(json, "withoutStatuses")) {
            filter = filter.with(Status.valueOf(status), false);
        }
        for (JsonNode voter : json.path("withoutVoters")) {
            filter = filter.with(voter.asInt(0), false);
        }
        return filter;
    }

    private static String firstLine(Exception broken) {
        return broken.getMessage() == null ? "unreadable" : broken.getMessage().lines().findFirst().orElse("unreadable");
    }

    static List<String> texts(JsonNode json, String field) {
        List<String> texts = new ArrayList<>();
        json.path(field).forEach(text -> texts.add(text.asString("")));
        return texts;
    }

    private static OptionalLong number(JsonNode json, String field) {
        return json.hasNonNull(field) ? OptionalLong.of(Math.max(0, json.get(field).asLong(0))) : OptionalLong.empty();
    }
}
