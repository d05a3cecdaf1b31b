package kraftaudit.reader.record;

import java.util.List;
import java.util.Locale;
import kraftaudit.reader.record.RecordSchema.Field;
import kraftaudit.reader.record.RecordSchema.Kind;
import kraftaudit.reader.record.RecordSchema.Secret;
import kraftaudit.reader.settings.SettingValues;

/** Which fields of records are printed only on request. {@link SettingValues} decides about settings. */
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

    private static boolean hasOne(List<String> parts, String text) {
        for (String part : parts) {
            if (text.contains(part)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Marks the secret fields of a structure: those with a secret name, a string Value after the string Name of a
     * setting, and a rack.
     */
    static void mark(List<Field> fields) {
        for (int i = 0; i < fields.size(); i++) {
            Field field = fields.get(i);
            if ((field.kind == Kind.STRING || field.kind == Kind.BYTES) && hasOne(FIELDS, field.name.toLowerCase(Locale.ROOT))) {
                field.secret = Secret.ALWAYS;
            } else if (i > 0 && field.name.equals("value") && field.kind == Kind.STRING && isName(fields.get(i - 1))) {
                fields.get(i - 1).secret = Secret.NAME;
                field.secret = Secret.NAMED;
            } else if (field.name.equals("rack") && field.kind == Kind.STRING) {
                field.secret = Secret.RACK;
            }
        }
    }

    private static boolean isName(Field field) {
        return field.name.equals("name") && field.kind == Kind.STRING && !field.array && field.tag < 0;
    }
}
