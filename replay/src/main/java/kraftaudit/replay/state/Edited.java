package kraftaudit.replay.state;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** The entities that were added, changed or removed since some moment. A topic stands for its partitions. */
final class Edited {
    private final BitSet serials = new BitSet();
    private final List<NamedEntity> entities = new ArrayList<>();

    void add(Entity entity) {
        if (!serials.get(entity.serial())) {
            serials.set(entity.serial());
            entities.add((NamedEntity) entity.topic());
        }
    }

    boolean has(int serial) {
        return serials.get(serial);
    }

    List<NamedEntity> entities() {
        return entities;
    }
}
