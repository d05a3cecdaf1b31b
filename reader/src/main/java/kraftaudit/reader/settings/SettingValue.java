package kraftaudit.reader.settings;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;

/**
 * The value of a setting, in a form that can be compared. Of a possible secret, only a digest is kept. Its salt is new in each
 * process and is never shown.
 */
public final class SettingValue {

    /** The setting is left out, or has a value that is the default in some release. */
    public static final SettingValue DEFAULT = new SettingValue(Kind.DEFAULT, "");
    /** The setting has a value, which Kafka did not print. */
    public static final SettingValue UNPRINTED = new SettingValue(Kind.UNPRINTED, "");
    /** A config provider or a template fills it in, or the source does not have all settings. */
    public static final SettingValue UNKNOWN = new SettingValue(Kind.UNKNOWN, "");

    private static final String SALT = Long.toString(new Random().nextLong());

    private final Kind kind;
    private final String text;

    private enum Kind { DEFAULT, PLAIN, DIGEST, UNPRINTED, UNKNOWN }

    private SettingValue(Kind kind, String text) {
        this.kind = kind;
        this.text = text;
    }

    /** A value that may be shown. */
    public static SettingValue plain(String text) {
        return new SettingValue(Kind.PLAIN, text);
    }

    static SettingValue secret(String text) {
        return new SettingValue(Kind.DIGEST, UUID.nameUUIDFromBytes((SALT + text).getBytes(StandardCharsets.UTF_8)).toString());
    }

    /** Empty for a default, and for whatever might be a secret. */
    public Optional<String> shown() {
        return kind == Kind.PLAIN ? Optional.of(text) : Optional.empty();
    }

    /** Whether the two are certainly different. */
    public boolean differsFrom(SettingValue other) {
        if (kind == Kind.UNKNOWN || other.kind == Kind.UNKNOWN) {
            return false;
        }
        if (kind == Kind.UNPRINTED || other.kind == Kind.UNPRINTED) {
            return kind == Kind.DEFAULT || other.kind == Kind.DEFAULT;
        }
        return !equals(other);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SettingValue value && kind == value.kind && text.equals(value.text);
    }

    @Override
    public int hashCode() {
        return toString().hashCode();
    }

    @Override
    public String toString() {
        return shown().orElse(kind.name());
    }
}
