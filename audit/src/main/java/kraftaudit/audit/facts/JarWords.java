package kraftaudit.audit.facts;

import java.util.Optional;
import kraftaudit.reader.record.JarEvidence;
import kraftaudit.reader.record.KafkaBuild;
import kraftaudit.reader.record.Profile;

/** What Kafka's jars show about the cluster id check, in words. */
public final class JarWords {
    /** The next step if the check is undecided without them. */
    public static final String ADD = "Add kafka-metadata-*.jar and kafka-server-common-*.jar from the libs folder of the Kafka "
        + "that the controllers run. You can also give that whole folder beside the copies.";

    private JarWords() {
    }

    /** Such as {@code the jars of Kafka 4.4.0}. */
    public static String name(KafkaBuild build) {
        return "the jars of Kafka " + build.version();
    }

    /** A phrase to append to what the check requires; empty unless jars have decided that. */
    public static String accordingTo(Profile profile) {
        return profile.decidedBy().map(build -> " according to " + name(build)).orElse("");
    }

    /** Completes "No record is needed". */
    public static String whereAbsent(KafkaBuild build) {
        return "in Kafka " + build.version() + ", whose jars define no ClusterIdRecord";
    }

    /** Why the given jars do not decide the check, as a clause. */
    public static Optional<String> whyUndecided(Profile profile) {
        return profile.jars().flatMap(JarWords::whyUndecided);
    }

    private static Optional<String> whyUndecided(JarEvidence jars) {
        String name = name(jars.build());
        String notTheirs = name + " cannot have written this log, because they ";
        return switch (jars.outcome()) {
            case DECIDES, OVERRULED -> Optional.empty();
            case UNCLEAR -> Optional.of(name + " mention the cluster id, but do not show which level requires a record");
            case DISPUTED -> Optional.of(name + " and those of another node's release differ about that");
            case LACKS_LEVEL -> Optional.of(notTheirs + "do not know metadata.version " + jars.number());
            case LACKS_RECORD -> Optional.of(notTheirs + "do not define its records of key " + jars.number());
            case OTHER_DISTRIBUTION -> Optional.of(notTheirs + "are not those of Confluent Server");
            case NEWER_THAN_CONTROLLERS -> Optional.of(name + " are newer than the controllers, which support metadata.version "
                + "up to " + jars.number());
            case OLDER_THAN_CONTROLLER -> Optional.of(name + " are older than a controller that supports metadata.version "
                + jars.number());
        };
    }

    /** Why a level without the record is undecided, as a clause. */
    public static String unsettled(Profile profile, String level) {
        return "there is no cluster id record, and " + whyUndecided(profile)
            .map(why -> "it is unknown whether " + level + " requires one: " + why)
            .orElse("only Kafka's jars can show whether " + level + " requires one");
    }

    /** The same with the next step, for a report that has no other place for it. */
    public static String unsettledAt(Profile profile, int level) {
        return unsettled(profile, "metadata.version " + profile.levels().shown(level)) + (profile.fitsJars() ? ""
            : "; add kafka-metadata-*.jar and kafka-server-common-*.jar from the controllers' libs folder");
    }

    /** What to do about that. */
    public static Passage step(Profile profile) {
        if (!profile.fitsJars()) {
            return Passage.of(ADD).then(Advice.Input.STATE_NO_RECORD);
        }
        return profile.jars().orElseThrow().outcome() == JarEvidence.Outcome.DISPUTED
            ? Passage.of("Finish the upgrade, and check again with only the jars that the controllers run.")
            : Passage.of(Advice.Input.STATE_RECORD_NUMBERS);
    }
}
