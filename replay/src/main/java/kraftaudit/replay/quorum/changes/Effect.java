package kraftaudit.replay.quorum.changes;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.copy.VoterSet;

/**
 * What a change does to the voters.
 *
 * @param voter  empty unless it is about exactly one
 * @param before empty if unknown, like {@code after}
 */
public record Effect(Kind kind, Optional<Voter> voter, List<Integer> before, List<Integer> after) {
    public enum Kind {
        ADD,
        REMOVE,
        /** A node id that had been a voter with another directory id. */
        NEW_DISK,
        NEW_ADDRESS,
        /** The levels of kraft.version that a voter supports. */
        NEW_VERSIONS,
        /** A leader was elected with another controller.quorum.voters than the one before it. */
        STATIC_LIST,
        TO_DYNAMIC,
        /** Several voters changed at once, or the voters before it are unknown. */
        OTHER
    }

    /** Empty if the same set was written again. */
    static Optional<Effect> between(Optional<VoterSet> before, VoterSet after) {
        Effect other = new Effect(Kind.OTHER, Optional.empty(), before.map(Effect::ids).orElse(List.of()), ids(after));
        if (before.isEmpty()) {
            return Optional.of(other);
        }
        VoterDifference difference = VoterDifference.between(comparable(before.get()), comparable(after));
        Map<Voter, Kind> changed = new HashMap<>();
        difference.added().forEach(voter -> changed.put(voter, Kind.ADD));
        difference.removed().forEach(voter -> changed.put(voter, Kind.REMOVE));
        difference.replaced().forEach(voter -> changed.put(voter.after(), Kind.NEW_DISK));
        difference.ranges().forEach(voter -> changed.put(voter.after(), Kind.NEW_VERSIONS));
        difference.endpoints().forEach(voter -> changed.put(voter.after(), Kind.NEW_ADDRESS));
        if (changed.size() > 1) {
            return Optional.of(other);
        }
        return changed.keySet().stream().findFirst()
            .map(voter -> new Effect(changed.get(voter), Optional.of(voter), other.before(), other.after()));
    }

    /** Kafka refuses the upgrade unless the recorded voters are the static ones. */
    static Effect toDynamic(VoterSet voters) {
        return new Effect(Kind.TO_DYNAMIC, Optional.empty(), ids(voters), ids(voters));
    }

    /** Kafka keeps a voter's listeners in a map with names in upper case, so neither their order nor their case counts. */
    static VoterSet comparable(VoterSet set) {
        return new VoterSet(set.voters().stream().map(voter -> new Voter(voter.id(), voter.directoryId(),
            voter.endpoints().stream().map(one -> new Endpoint(one.name().toUpperCase(Locale.ROOT), one.host(), one.port()))
                .sorted(Comparator.comparing(Endpoint::name)).toList(), voter.kraftVersion())).toList());
    }

    static List<Integer> ids(VoterSet set) {
        return List.copyOf(set.ids());
    }
}
