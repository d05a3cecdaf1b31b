package kraftaudit.audit.views.changes;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.print.Suggestions;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.StateFold;

/** What an empty answer of {@code state} means: no ACL does not mean that nobody has access. */
public final class NothingFits {
    private NothingFits() {
    }

    /** Sentences for the options that found nothing. */
    public static List<String> sentences(StateFold fold, Wanted wanted) {
        List<String> sentences = new ArrayList<>();
        String name = wanted.name().orElse("");
        if (!name.isEmpty() && !name.matches(".*[*?].*")) {
            List<String> topics;
            try (Stream<Entity> entities = fold.state().entities(Kind.TOPIC)) {
                topics = entities.map(Entity::name).toList();
            }
            if (!topics.contains(name)) {
                String meant = Suggestions.didYouMean(name, topics);
                sentences.add((fold.isComplete() ? "There was no topic '" + name + "'"
                    : "Whether there was a topic '" + name + "' is unknown, because records are missing")
                    + (meant.isEmpty() ? "." : meant));
            }
        }
        if (wanted.kinds().contains(Kind.ACL)) {
            sentences.add("Where no ACL applies, brokers decide by allow.everyone.if.no.acl.found and super.users, which "
                + "are not in the log.");
        }
        return sentences;
    }

    /**
     * A sentence for each filter that names nothing at any time of the capture, with the nearest names. An ACL for every
     * resource or user fits any name, a mistyped one too, and so does not count.
     *
     * @throws IOException when a file cannot be read any more
     */
    public static List<String> inCapture(CaptureInput capture, Wanted wanted) throws IOException {
        return new UnknownNames(wanted).search(capture);
    }
}
