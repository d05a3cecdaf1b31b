package kraftaudit.audit.views.logs;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.print.Page;
import kraftaudit.reader.text.Entry;
import kraftaudit.reader.text.EntryReader;
import kraftaudit.replay.textlog.KnownMessage;
import kraftaudit.replay.textlog.RootException;
import kraftaudit.replay.textlog.catalogue.Catalogue;
import kraftaudit.replay.textlog.catalogue.Listing;
import kraftaudit.replay.textlog.catalogue.Pasted;

/** What {@code explain} says about a message of Kafka. It never repeats the message, which may hold a secret. */
public final class Explanation {
    private static final int MOST = 3;
    private static final int MOST_LINES_OF_EXCERPT = 40;

    private Explanation() {
    }

    /** The entries of the catalogue that a text contains, or the one whose id it is. */
    public static List<KnownMessage> find(String text) {
        List<KnownMessage> byId = Catalogue.builtIn().listings().stream().map(Listing::known)
            .filter(known -> known.id().equalsIgnoreCase(text.strip()) && !known.means().isEmpty()).toList();
        return byId.isEmpty() ? Pasted.find(text) : byId;
    }

    /** Whether a text is more like a message than like a misspelt word of a report. */
    public static boolean isMessage(String text) {
        return text.strip().split("\\s+").length > MOST || Pasted.rootException(text).isPresent()
            || text.strip().matches("(?s)[A-Z]+(_[A-Z]+){2,}|.*\\b(ERROR|WARN|FATAL)\\b.*");
    }

    /** Whether a text is so short that somebody has picked its lines. */
    public static boolean isExcerpt(String text) {
        return text.lines().count() <= MOST_LINES_OF_EXCERPT;
    }

    /** Whether no line has a time, so that the text cannot show the life of a process. */
    public static boolean lacksTimes(String text) {
        List<Entry> entries = new ArrayList<>();
        EntryReader.read(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), entries::add);
        return entries.stream().noneMatch(entry -> entry.stamp().isKnown() || entry.origin() == Entry.Origin.SYSTEM);
    }

    /** Writes the meaning and the next step. There is a next step for a message that is not in the catalogue, too. */
    public static void write(Page page, String text, List<KnownMessage> found) {
        Optional<RootException> root = Pasted.rootException(text);
        boolean causeKnown = found.stream().anyMatch(known -> !known.role().isFatal());
        meanings(page, found);
        if (found.isEmpty()) {
            page.line(0, 0, "kraft-audit does not know this message.").blank();
        }
        if (!causeKnown && root.isPresent()) {
            page.line(0, 2, "Its root exception is " + root.get().type()
                + (root.get().message().isEmpty() ? "" : ": " + root.get().message())).blank();
        }
        page.line(0, 0, "One line rarely tells the whole story. `kraft-audit logs PATH...` shows how each process ended and what "
            + "it logged before. PATH... are the server.log files, log directories and server.properties of the nodes, "
            + "or copies.");
    }

    static void meanings(Page page, List<KnownMessage> found) {
        for (KnownMessage known : found.stream().limit(MOST).toList()) {
            String background = Catalogue.builtIn().listings().stream().filter(listing -> listing.known().equals(known))
                .map(Listing::background).findFirst().orElse("");
            page.line(0, 0, (known.means() + " " + background).strip()).line(2, 4, "Next: " + known.advice());
            known.command().ifPresent(command -> page.line(2, 4, "Check it: kraft-audit " + command)
                .line(2, 4, "Rule " + known.rule().orElseThrow() + " looks for the cause: kraft-audit explain "
                    + known.rule().orElseThrow()));
            page.blank();
        }
    }
}
