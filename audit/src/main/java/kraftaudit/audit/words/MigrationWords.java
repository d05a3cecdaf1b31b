package kraftaudit.audit.words;

import kraftaudit.audit.English;
import kraftaudit.audit.upgrades.Import;
import kraftaudit.audit.upgrades.Migration;

/** The migration from ZooKeeper in words. */
public final class MigrationWords {
    /** Why a state has no topics. */
    public static final String STILL_IN_ZOOKEEPER = "ZooKeeper still held the topics, settings, ACLs, quotas and users, so "
        + "the log does not show them.";

    private MigrationWords() {
    }

    public static String phase(Migration migration) {
        return switch (migration.phase()) {
            case NOT_ENABLED -> "not enabled";
            case WAITING -> "waiting";
            case DUAL_WRITE -> "dual write";
            case MOVING_BROKERS -> "moving brokers";
            case NOT_FINALISED -> "not finalised";
            case FINALISED -> "finalised";
        };
    }

    /** Since when, and what it waits for. */
    public static String progress(Migration migration) {
        String since = migration.since().filter(at -> TimeWords.isTime(at.timestamp()))
            .map(at -> (at.checkpoint() ? " since before " : " since ") + TimeWords.second(at.timestamp())).orElse("");
        String awaited = migration.awaited().isEmpty() ? "every broker" : Names.nodes("broker", migration.awaited());
        return switch (migration.phase()) {
            case NOT_ENABLED -> "the controllers have run as a new cluster" + since + ", and ZooKeeper still controls " + awaited;
            case WAITING -> "PRE_MIGRATION" + since + ", until the controller has heard from " + awaited + " ("
                + (migration.ready().isEmpty() ? "none" : English.and(migration.ready())) + " registered)";
            case DUAL_WRITE, MOVING_BROKERS -> "metadata imported" + since + ", waiting for " + awaited
                + " to restart in KRaft mode";
            case NOT_FINALISED -> "metadata imported" + since + ", waiting for the controllers to restart without ZooKeeper";
            case FINALISED -> "without ZooKeeper" + since;
        };
    }

    /** A sentence for lists that show imported things. */
    public static String of(Import imported) {
        return "Offsets " + imported.first() + " to " + imported.last() + " were imported from ZooKeeper: what they set is older "
            + "than their time.";
    }
}
