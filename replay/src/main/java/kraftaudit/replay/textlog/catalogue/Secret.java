package kraftaudit.replay.textlog.catalogue;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A text that is hidden wherever it occurs, because of the place in which it was found.
 *
 * @param isPassword whether it stood where a password goes. Otherwise it only lacks the form of a harmless value
 */
public record Secret(String text, boolean isPassword) {
    /** Too short to be recognised elsewhere, or an IP address, a version or a fraction. */
    private static final Pattern COMMON =
        Pattern.compile("(?s).{0,5}|[+-]?[0-9]++(?:\\.[0-9]++){1,3}+(?::[0-9]{1,5})?|\\P{Alnum}*+");
    private static final Pattern NUMBER = Pattern.compile("[+-]?[0-9]{1,18}");

    /** Read at the first use. */
    private static final class OfMessages {
        static final Set<String> WORDS = Set.copyOf(List.of(Catalogue.source().toLowerCase(Locale.ROOT).split("[^a-z]+")));
    }

    /** Where a text log is searched for it. */
    public enum Reach {
        /** Hiding a word such as "leader" in Kafka's messages would spoil them, and they would give it away. */
        NOWHERE,
        /** Exceptions quote what Kafka refuses. Its other lines have the same word or number for reasons of their own. */
        EXCEPTIONS,
        EVERYWHERE
    }

    public Reach reach() {
        boolean isWord = ValueFinder.WORD.matcher(text).matches();
        boolean isCommon = isPassword ? text.length() < ValueFinder.SHORTEST : COMMON.matcher(text).matches();
        if (isCommon || isWord && OfMessages.WORDS.contains(text.toLowerCase(Locale.ROOT))) {
            return Reach.NOWHERE;
        }
        return !isPassword && (isWord || isRound()) ? Reach.EXCEPTIONS : Reach.EVERYWHERE;
    }

    /** Like a timeout or a size. */
    private boolean isRound() {
        if (!NUMBER.matcher(text).matches()) {
            return false;
        }
        long number = Long.parseLong(text);
        return number % 1000 == 0 || number % 1024 == 0 || number == Integer.MAX_VALUE;
    }

    /** It must not get into the message of an exception. */
    @Override
    public String toString() {
        return Cleaner.HIDDEN;
    }
}
