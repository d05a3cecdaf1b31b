package kraftaudit.replay.textlog.catalogue;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.replay.textlog.KnownMessage;
import kraftaudit.replay.textlog.Role;
import kraftaudit.replay.textlog.RootException;

/**
 * Looks up text that somebody pasted. Shells and chat programs eat quotes, terminals break lines and people copy half a message,
 * so this is more lenient than the reading of a log.
 */
public final class Pasted {
    /** A piece of a template that is this long identifies the message by itself. */
    private static final int DISTINCTIVE = 28;
    private static final Pattern EXCEPTION = Pattern.compile("\\b([A-Z][A-Za-z0-9$]{0,100}(?:Exception|Error))\\b(?!\\.java|\\.<)"
        + "(?:: ((?:(?!\\s+at [a-z]+\\.|Caused by:).){0,1000}))?");

    private Pasted() {
    }

    /** The entries of the catalogue that the text contains. Causes come before their consequences. */
    public static List<KnownMessage> find(String text) {
        String plain = plain(text);
        List<Listing> found = Catalogue.builtIn().listings().stream().filter(listing -> contains(plain, listing)).toList();
        List<String> ids = found.stream().map(listing -> listing.known().id()).toList();
        return found.stream().filter(listing -> Collections.disjoint(listing.unless(), ids))
            .map(Listing::known).filter(known -> !known.means().isEmpty()).sorted(Comparator.comparing(Pasted::rank)).toList();
    }

    /** The last exception that the text names. */
    public static Optional<RootException> rootException(String text) {
        Optional<RootException> last = Optional.empty();
        HiddenValues secrets = new HiddenValues(text.lines().flatMap(line -> SecretPlaces.secretsIn(line).stream()).toList(),
            List.of());
        Matcher exception = EXCEPTION.matcher(text);
        for (int from = 0; exception.find(from); from = exception.end(1)) {
            last = Optional.of(new RootException(exception.group(1),
                exception.group(2) == null ? "" : Cleaner.clean(secrets.inReport(exception.group(2))), ""));
        }
        return last;
    }

    private static int rank(KnownMessage known) {
        if (known.role().isFatal()) {
            return 1;
        }
        return known.role().compareTo(Role.TROUBLE) >= 0 ? 0 : 2;
    }

    private static boolean contains(String plain, Listing listing) {
        return Stream.concat(listing.logged().stream(), listing.thrown().stream()).anyMatch(template -> contains(plain, template))
            || listing.types().stream().anyMatch(type -> plain.contains(plain(type)))
            || listing.hints().stream().anyMatch(hint -> inOrder(plain, List.of(hint.split("\\{\\}"))));
    }

    private static boolean contains(String plain, Template template) {
        List<String> literals = template.literals();
        String longest = literals.stream().max(Comparator.comparingInt(String::length)).orElseThrow();
        return inOrder(plain, literals) || longest.length() >= DISTINCTIVE && plain.contains(plain(longest));
    }

    private static boolean inOrder(String plain, List<String> literals) {
        int at = 0;
        for (String literal : literals) {
            String piece = plain(literal);
            at = plain.indexOf(piece, at);
            if (at < 0) {
                return false;
            }
            at += piece.length();
        }
        return true;
    }

    /** Without underscores, {@code UNKNOWN_TOPIC_ID} is also found in {@code UnknownTopicIdException}. */
    private static String plain(String text) {
        return text.toLowerCase(Locale.ROOT).replace("does not", "doesnt").replaceAll("[`'\"_\u2018\u2019\u201c\u201d]", "")
            .replaceAll("\\s+", " ").strip();
    }
}
