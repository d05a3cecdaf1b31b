package kraftaudit.audit.views.loglines;

import java.util.List;
import kraftaudit.reader.settings.SettingValues;
import kraftaudit.reader.text.KnownWords;
import kraftaudit.replay.textlog.catalogue.NameForms;
import kraftaudit.replay.textlog.catalogue.SecretPlaces;
import kraftaudit.replay.textlog.catalogue.SecretPlaces.Place;

/**
 * Keeps the {@link KnownWords} of log entries, and hides all others, and whatever stands in their {@link SecretPlaces}. One
 * instance reads the lines of one writer in their order.
 */
public final class KnownText {
    private static final String IN_DUMP = " = ";

    private final KnownWords words;
    private final Hider hider;
    private boolean isInValue;

    /** Gives the text that stands for what is hidden. */
    public interface Hider {
        /** Replaces the values of settings that are known to be secret, which can have known words among others. */
        String withoutSecrets(String text);

        String unknown(String piece);

        String value(String key, String value);

        /** Takes the value of a harmless setting, which the lines after a dump of settings can quote. */
        default void harmless(String value) {
        }
    }

    public KnownText(KnownWords words, Hider hider) {
        this.words = words;
        this.hider = hider;
    }

    /** Whether the last line has ended inside a hidden value, which can have several lines. */
    public boolean isInValue() {
        return isInValue;
    }

    /** Another entry begins. */
    public void endValue() {
        isInValue = false;
    }

    /** A line of a message. */
    public String line(String text) {
        return without(SecretPlaces.in(text), text);
    }

    public String exception(String type, String message) {
        return without(SecretPlaces.inException(type, message), message);
    }

    private String without(List<Place> places, String text) {
        isInValue = !places.isEmpty() && places.getLast().isOpen();
        return SecretPlaces.replace(text, places, place -> hider.value(place.key(), place.in(text)), this::knownWords);
    }

    /** Whether a line has the form in which Kafka lists all its settings. */
    public static boolean isOfDump(String text) {
        int end = text.indexOf(' ');
        return end > 1 && text.charAt(0) == '\t' && (text.startsWith(IN_DUMP, end) || text.substring(end).equals(" ="));
    }

    public String lineOfDump(String text) {
        int end = text.indexOf(' ');
        int from = Math.min(text.length(), end + IN_DUMP.length());
        String key = text.substring(1, end);
        String value = text.substring(from);
        String entries = value.startsWith("[") && value.endsWith("]") ? value.substring(1, value.length() - 1) : value;
        isInValue = !SecretPlaces.isNoValue(value) && !SettingValues.isHarmless(key, entries);
        if (!isInValue && !words.cover(value)) {
            value = hider.withoutSecrets(value);
            hider.harmless(value);
        }
        return knownWords(text.substring(0, from)) + (isInValue ? hider.value(key, entries) : value);
    }

    /** The names of a plug-in's classes and methods stay too. */
    public String code(String text) {
        return words.hideOthers(text, piece -> NameForms.isOfCode(piece) ? piece : hider.unknown(piece));
    }

    /** What a layout or a wrapper prints before a message, such as the name of a thread, a host or a container. */
    public String margin(String text) {
        return words.hideOthers(text, piece -> NameForms.hasOnlyWords(piece) ? piece : hider.unknown(piece));
    }

    private String knownWords(String text) {
        return words.cover(text) ? text : words.hideOthers(hider.withoutSecrets(text), hider::unknown);
    }
}
