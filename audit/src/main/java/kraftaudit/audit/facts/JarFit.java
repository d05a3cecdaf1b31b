package kraftaudit.audit.facts;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import kraftaudit.audit.Profiles;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.VersionRange;
import kraftaudit.reader.record.JarEvidence;
import kraftaudit.reader.record.JarEvidence.Outcome;
import kraftaudit.reader.record.JarRecords;
import kraftaudit.reader.record.KafkaBuild;
import kraftaudit.reader.record.Profile;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.quorum.clusterid.ClusterIdRequirement;
import kraftaudit.replay.quorum.clusterid.ClusterIdSpans;

/** Decides whether a release can have written the files, and which numbers its jars then give to KIP-1262. */
final class JarFit {
    private JarFit() {
    }

    /** The profile with which to read the files, if this release wrote them. Jars count for more than {@code --profile none}. */
    static Profile assuming(KafkaBuild build, Profile given) {
        if (given.chosen() && !ClusterIdRequirement.isWaived(given)) {
            return given.with(new JarEvidence(build, Outcome.OVERRULED, 0));
        }
        OptionalInt level = firstLevel(build);
        if (level.isPresent()) {
            return profile(new JarEvidence(build, Outcome.DECIDES, 0), level.getAsInt());
        }
        JarEvidence unclear = new JarEvidence(build, Outcome.UNCLEAR, 0);
        // If the operator's statement is all there is, it stands. Otherwise any level may need the record.
        return given.chosen() ? given.with(unclear) : profile(unclear, 1);
    }

    private static OptionalInt firstLevel(KafkaBuild build) {
        return build.lacksClusterId() ? OptionalInt.of(ClusterIdRequirement.NO_LEVEL) : build.clusterIdLevel();
    }

    private static Profile profile(JarEvidence jars, int firstLevel) {
        JarRecords.ClusterIdRecord record = jars.build().records().clusterId()
            .orElseGet(() -> new JarRecords.ClusterIdRecord(FoundProfile.NO_KEY, Profiles.builtIn().getFirst().schema()));
        return new Profile("kafka-" + jars.build().version(), record.apiKey(), record.schema(), firstLevel, !jars.decides())
            .with(jars);
    }

    /**
     * Why a release cannot have written the files.
     *
     * @param scans read with the definitions of that release
     */
    static Optional<JarEvidence> obstacle(KafkaBuild build, List<DirectoryScan> scans) {
        return events(scans).flatMap(event -> obstacle(build, event).stream())
            .min((one, other) -> one.outcome().compareTo(other.outcome())).or(() -> ofNewerRelease(build, scans));
    }

    /**
     * A newer release has to read the files, so it is normally no obstacle. But it may give the record to a level that was still
     * unstable in the release that wrote them, and must not fail that one. A registration can be older than the controller's
     * release, which supports at least the levels in the log.
     */
    private static Optional<JarEvidence> ofNewerRelease(KafkaBuild build, List<DirectoryScan> scans) {
        int first = firstLevel(build).orElse(1);
        return events(scans).filter(Event.RegisterController.class::isInstance)
            .flatMap(event -> highestLevel((Event.RegisterController) event).stream()).max(Integer::compare)
            .map(registered -> levels(scans).reduce(registered, Math::max))
            .filter(supported -> supported < build.levels().stable() && levels(scans).anyMatch(level -> level >= first))
            .map(supported -> new JarEvidence(build, Outcome.NEWER_THAN_CONTROLLERS, supported));
    }

    private static Optional<Integer> highestLevel(Event.RegisterController controller) {
        return Optional.ofNullable(controller.features().get(LogState.METADATA_VERSION)).map(VersionRange::max);
    }

    private static Optional<JarEvidence> obstacle(KafkaBuild build, Event event) {
        return switch (event) {
            case Event.FeatureLevel level -> ofLevel(build, level);
            case Event.FirstOfType type -> ofRecord(build, type.apiKey(), type.version());
            case Event.UnknownRecord type -> ofRecord(build, type.apiKey(), type.version());
            case Event.Undecodable record when record.apiKey().orElse(-1) >= 0 -> Optional.of(
                new JarEvidence(build, Outcome.LACKS_RECORD, record.apiKey().getAsInt()));
            case Event.RegisterController controller -> highestLevel(controller).filter(level -> level > build.levels().highest())
                .map(level -> new JarEvidence(build, Outcome.OLDER_THAN_CONTROLLER, level));
            case Event.Control _, Event.OfCluster _, Event.OfTransaction _, Event.OfBroker _, Event.OfController _,
                Event.Unusable _ -> Optional.empty();
        };
    }

    private static Optional<JarEvidence> ofLevel(KafkaBuild build, Event.FeatureLevel level) {
        if (level.name().equals(ClusterIdSpans.CONFLUENT_LEVEL) && !build.levels().features().contains(level.name())) {
            return Optional.of(new JarEvidence(build, Outcome.OTHER_DISTRIBUTION, 0));
        }
        boolean isUnknown = level.name().equals(LogState.METADATA_VERSION) && level.level() > build.levels().highest();
        return isUnknown ? Optional.of(new JarEvidence(build, Outcome.LACKS_LEVEL, level.level())) : Optional.empty();
    }

    private static Optional<JarEvidence> ofRecord(KafkaBuild build, int key, int version) {
        return build.records().allows(key, version) ? Optional.empty()
            : Optional.of(new JarEvidence(build, Outcome.LACKS_RECORD, key));
    }

    /**
     * During an upgrade, the nodes have different jars. If another release can have written every record too, and differs about
     * a level in the files, the check is undecided from the first level that either requires.
     */
    static Profile among(List<KafkaBuild> builds, Profile profile, List<DirectoryScan> scans) {
        if (profile.decidedBy().isEmpty() || builds.size() == 1) {
            return profile;
        }
        List<Integer> levels = levels(scans).distinct().toList();
        OptionalInt disputed = builds.stream()
            .filter(other -> obstacle(other, scans).filter(why -> why.outcome() != Outcome.OLDER_THAN_CONTROLLER).isEmpty())
            .mapToInt(other -> firstLevel(other).orElse(1))
            .filter(first -> levels.stream().anyMatch(level -> level >= first != level >= profile.firstLevel())).min();
        return disputed.isEmpty() ? profile : profile(new JarEvidence(profile.decidedBy().get(), Outcome.DISPUTED, 0),
            Math.min(disputed.getAsInt(), profile.firstLevel()));
    }

    private static Stream<Integer> levels(List<DirectoryScan> scans) {
        return events(scans).flatMap(event -> event instanceof Event.FeatureLevel level
            && level.name().equals(LogState.METADATA_VERSION) ? Stream.of(level.level()) : Stream.empty());
    }

    private static Stream<Event> events(List<DirectoryScan> scans) {
        return scans.stream().flatMap(directory -> directory.scans().stream()).flatMap(file -> file.events().stream());
    }
}
