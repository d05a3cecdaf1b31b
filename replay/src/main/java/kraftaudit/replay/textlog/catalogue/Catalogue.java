package kraftaudit.replay.textlog.catalogue;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.text.Thrown;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.KnownMessage;

/** The messages and exceptions that kraft-audit knows. Where several match, the first in the catalogue counts. */
public final class Catalogue {
    /** Templates are indexed by their first characters, so that most lines are compared with none. */
    private static final int INDEXED = 4;
    private static final int BUCKETS = 1024;
    private static final Catalogue BUILT_IN = load();

    private final List<Listing> listings;
    /** What the messages of exceptions contain, in the order of the catalogue. */
    private final List<Candidate> thrown = new ArrayList<>();
    /** The index of the first listing that names each type of exception. */
    private final Map<String, Integer> byType = new HashMap<>();
    private final Set<String> aboutRequests;
    private final List<List<Candidate>> byStart = new ArrayList<>();
    private final List<Candidate> unanchored = new ArrayList<>();

    private Catalogue(List<Listing> listings) {
        this.listings = listings;
        this.aboutRequests = listings.stream().filter(Listing::aboutRequest).map(listing -> listing.known().id())
            .collect(Collectors.toSet());
        for (int i = 0; i < BUCKETS; i++) {
            byStart.add(new ArrayList<>(0));
        }
        for (int i = 0; i < listings.size(); i++) {
            add(listings.get(i), i);
        }
    }

    private void add(Listing listing, int index) {
        for (Template template : listing.logged()) {
            List<Candidate> rivals = template.start().length() >= INDEXED ? byStart.get(bucket(template.start(), 0)) : unanchored;
            rivals.add(new Candidate(listing.known(), index, template));
        }
        listing.thrown().forEach(template -> thrown.add(new Candidate(listing.known(), index, template)));
        listing.types().forEach(type -> byType.putIfAbsent(type, index));
    }

    /** @param index that of its listing */
    private record Candidate(KnownMessage known, int index, Template template) {
    }

    /** An entry of the catalogue, and the fields of the text that matched it. A field {@link Field#TEXT} is still raw. */
    public record Match(KnownMessage known, Map<Field, String> fields) {
    }

    public static Catalogue builtIn() {
        return BUILT_IN;
    }

    private static Catalogue load() {
        return new Catalogue(Stream.of(source().split("\n\n+")).filter(paragraph -> !paragraph.startsWith("#"))
            .map(Listing::parse).toList());
    }

    static String source() {
        try (InputStream in = Catalogue.class.getResourceAsStream("messages.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("\r", "");
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    public List<Listing> listings() {
        return listings;
    }

    /** How the messages begin that are also recognised below WARN. */
    public List<String> openings() {
        return byStart.stream().flatMap(List::stream).map(candidate -> candidate.template().start()).toList();
    }

    /**
     * What a log message is, or null. It has to begin with a template, so that a name which a client chose cannot pass for a
     * message.
     *
     * @param from    where the text begins, after a context such as {@code [RaftManager id=1]}
     * @param warning whether the level is at least WARN. Only then are templates tried that begin with a hole
     */
    public Match message(String text, int from, boolean warning) {
        Match match = text.length() < from + INDEXED ? null : first(byStart.get(bucket(text, from)), text, from);
        return match == null && warning ? first(unanchored, text, from) : match;
    }

    private static Match first(List<Candidate> candidates, String text, int from) {
        for (int i = 0; i < candidates.size(); i++) {
            Map<Field, String> fields = candidates.get(i).template().match(text, from);
            if (fields != null) {
                return new Match(candidates.get(i).known(), fields);
            }
        }
        return null;
    }

    /** Whether the stack trace after a message says nothing about the node. False for null. */
    public boolean isAboutRequest(Match message) {
        return message != null && aboutRequests.contains(message.known().id());
    }

    /** What the most telling exception of a stack trace is, or null. */
    public Match reason(List<Thrown> trace) {
        int typed = listings.size();
        for (Thrown exception : trace) {
            typed = Math.min(typed, byType.getOrDefault(exception.simpleType(), typed));
            if (byType.containsKey(exception.simpleType())) {
                typed = Math.min(typed, byType.getOrDefault(exception.simpleType() + "/" + exception.thrownIn(), typed));
            }
        }
        for (int i = 0; i < thrown.size() && thrown.get(i).index() <= typed; i++) {
            Match match = innermost(thrown.get(i), trace);
            if (match != null) {
                return match;
            }
        }
        return typed < listings.size() ? new Match(listings.get(typed).known(), Map.of()) : null;
    }

    private static Match innermost(Candidate candidate, List<Thrown> trace) {
        for (int i = trace.size() - 1; i >= 0; i--) {
            Map<Field, String> fields = candidate.template().find(trace.get(i).message());
            if (fields != null) {
                return new Match(candidate.known(), fields);
            }
        }
        return null;
    }

    private static int bucket(String text, int from) {
        int hash = 0;
        for (int i = from; i < from + INDEXED; i++) {
            hash = hash * 31 + text.charAt(i);
        }
        return hash & BUCKETS - 1;
    }
}
