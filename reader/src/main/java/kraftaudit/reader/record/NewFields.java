package kraftaudit.reader.record;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.reader.record.RecordSchema.Field;
import kraftaudit.reader.record.RecordSchema.Secret;
import kraftaudit.reader.record.RecordSchema.Struct;

/**
 * Compares a layout from a jar with the layouts whose meaning is known. A record is understood if it has all the fields of one
 * of those. Any text in its other fields could be a secret, and is masked.
 */
final class NewFields {
    private NewFields() {
    }

    /** @param layout a new object, because its fields are marked */
    static RecordSchema compared(RecordSchema layout, List<RecordSchema> known) {
        for (RecordSchema model : known) {
            if (includes(layout.struct, model.struct)) {
                return layout.understoodExcept(markNew(layout.struct, model.struct));
            }
        }
        Stream.of(layout.struct.fields).forEach(NewFields::mask);
        return layout.notUnderstood();
    }

    private static boolean includes(Struct struct, Struct model) {
        return Stream.of(model.fields).allMatch(old -> same(struct, old)
            .filter(field -> old.struct == null || includes(field.struct, old.struct)).isPresent());
    }

    /** Kafka 3.7 has LastKnownELR where later releases have LastKnownElr. */
    private static Optional<Field> same(Struct struct, Field other) {
        return Stream.of(struct.fields).filter(field -> field.name.equalsIgnoreCase(other.name) && field.kind == other.kind
            && field.array == other.array).findFirst();
    }

    /** Returns the fields that are new, or contain a new one. */
    private static Set<String> markNew(Struct struct, Struct model) {
        Set<String> added = new HashSet<>();
        for (Field field : struct.fields) {
            Optional<Field> old = same(model, field);
            // The value of a setting is only judged by its name if it still follows that name.
            if (old.isEmpty() || old.get().secret != field.secret) {
                mask(field);
            }
            if (old.isEmpty() || field.struct != null && !markNew(field.struct, old.get().struct).isEmpty()) {
                added.add(field.printed);
            }
        }
        return added;
    }

    private static void mask(Field field) {
        field.secret = Secret.ALWAYS;
        if (field.struct != null) {
            Stream.of(field.struct.fields).forEach(NewFields::mask);
        }
    }
}
