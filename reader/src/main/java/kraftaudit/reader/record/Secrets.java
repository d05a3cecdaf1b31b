package kraftaudit.reader.record;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import kraftaudit.reader.record.RecordSchema.Field;
import kraftaudit.reader.record.RecordSchema.Kind;
import kraftaudit.reader.record.RecordSchema.Secret;
import kraftaudit.reader.settings.SettingKeys;

/**
 * Which values are printed only on request. For settings the rule is Kafka's: a value is secret unless Kafka defines the
 * setting, with another type than PASSWORD. Plug-ins can keep credentials under any name.
 */
final class Secrets {
    /** Replaces a masked value. Kafka's own {@code RecordRedactor} uses the same word. */
    static final String MASK = "(redacted)";

    /**
     * Names of secret record fields: SCRAM salts, keys and (before 3.5) salted passwords, and similar names that newer
     * records may use.
     */
    private static final List<String> FIELDS = List.of("salt", "storedkey", "serverkey", "hmac", "password", "secret",
        "passphrase", "privatekey");

    private Secrets() {
    }

    /** Whether the value of a setting with this name is masked. An example is {@code listener.name.internal.ssl.keystore.key}. */
    static boolean isSecretSetting(String name) {
        return !SettingKeys.isShown(name);
    }

    private static boolean hasOne(List<String> parts, String text) {
        for (String part : parts) {
            if (text.contains(part)) {
                return true;
            }
        }
        return false;
    }

    /** Like {@link #isSecretSetting(String)}, for a name in the next {@code length} bytes of a cursor, which does not move. */
    static boolean isSecretSetting(Cursor name, int length) {
        return isSecretSetting(new String(name.bytes(), name.index(), length, StandardCharsets.UTF_8));
    }

    /** Whether the next {@code length} bytes of a cursor are a URL with a user or a query, either of which can hold a secret. */
    static boolean isUrlWithSecret(Cursor value, int length) {
        String text = new String(value.bytes(), value.index(), length, StandardCharsets.ISO_8859_1);
        return text.contains("://") && hasOne(List.of("@", "?", "#", ";"), text);
    }

    /**
     * Marks the secret fields of a structure: those with a secret name, and a string Value after the string Name of a
     * setting.
     */
    static void mark(List<Field> fields) {
        for (int i = 0; i < fields.size(); i++) {
            Field field = fields.get(i);
            if ((field.kind == Kind.STRING || field.kind == Kind.BYTES) && hasOne(FIELDS, field.name.toLowerCase(Locale.ROOT))) {
                field.secret = Secret.ALWAYS;
            } else if (i > 0 && field.name.equals("value") && field.kind == Kind.STRING && isName(fields.get(i - 1))) {
                fields.get(i - 1).secret = Secret.NAME;
                field.secret = Secret.NAMED;
            }
        }
    }

    private static boolean isName(Field field) {
        return field.name.equals("name") && field.kind == Kind.STRING && !field.array && field.tag < 0;
    }
}
