package kraftaudit.replay.state;

import java.util.List;

/**
 * What one record did to one entity.
 *
 * @param entity      as it is just after the record; immutable
 * @param differences at least one, by attribute
 * @param at          the record
 * @param baseOffset  of the record's batch: records of one batch were decided together
 */
public record Change(Entity entity, Action action, List<Difference> differences, Origin at, long baseOffset) {
    public Change {
        differences = List.copyOf(differences);
    }

    /** The difference of an attribute; both values are the same if it did not change. */
    public Difference of(String attribute) {
        Difference found = find(attribute);
        if (found != null) {
            return found;
        }
        Value now = action == Action.DELETED ? Value.NONE : entity.value(attribute);
        return new Difference(attribute, now, now);
    }

    /** Whether an attribute changed. */
    public boolean has(String attribute) {
        return find(attribute) != null;
    }

    private Difference find(String attribute) {
        // Asked several times for each of millions of changes, so without an iterator.
        for (int i = 0; i < differences.size(); i++) {
            if (differences.get(i).attribute().equals(attribute)) {
                return differences.get(i);
            }
        }
        return null;
    }

    /** Gets changes in the order of the log. */
    public interface Listener {
        /** Ignores changes, which saves the work of collecting them. */
        Listener NONE = change -> {
        };

        /** A record changed an entity. */
        void changed(Change change);

        /** A record changed a partition. Override it to get the typed values, which is much faster. */
        default void partitionChanged(PartitionChange change) {
            change.asChange().ifPresent(this::changed);
        }

        /** A batch or a transaction has ended. Its changes took effect together. */
        default void decided() {
        }

        /**
         * The records that follow are missing: nothing shows how long anything lasted after this.
         *
         * @param last the last record before the gap
         */
        default void missing(Origin last) {
        }

        /** A checkpoint gave the state, at its end or filled in backwards. What it changed was passed on before. */
        default void restored(Origin checkpoint) {
        }
    }
}
