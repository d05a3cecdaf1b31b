package kraftaudit.audit.facts.words;

import kraftaudit.audit.facts.replicas.Import;
import kraftaudit.audit.facts.replicas.Migration;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;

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

    /** A short sentence on what keeps it from finishing. */
    public static String headline(Migration migration) {
        return "The migration from ZooKeeper " + switch (migration.phase()) {
            case NOT_ENABLED -> "is not enabled on the controllers.";
            case WAITING -> "is waiting for " + awaited(migration) + " to register.";
            case DUAL_WRITE, MOVING_BROKERS -> "is waiting for " + awaited(migration) + " to move to KRaft.";
            case NOT_FINALISED -> "is not finalised.";
            case FINALISED -> "is finalised.";
        };
    }

    private static String awaited(Migration migration) {
        return migration.awaited().isEmpty() ? "every broker" : Names.nodes("broker", migration.awaited());
    }

    /** Since when, and what it waits for. */
    public static String progress(Migration migration) {
        String since = migration.since().filter(at -> Times.isTime(at.timestamp()))
            .map(at -> (at.checkpoint() ? " since before " : " since ") + Times.second(at.timestamp())).orElse("");
        String awaited = awaited(migration);
        return switch (migration.phase()) {
            case NOT_ENABLED -> "the controllers have run as a new cluster" + since + ", and ZooKeeper still controls " + awaited;
            case WAITING -> "the controller has been in PRE_MIGRATION" + since + ", waiting for " + awaited + "; "
                + (migration.ready().isEmpty() ? "no broker" : Names.nodes("broker", migration.ready()))
                + (migration.ready().size() > 1 ? " have" : " has") + " registered";
            case DUAL_WRITE, MOVING_BROKERS -> "the metadata has been in KRaft" + since + ", but " + awaited
                + (migration.awaited().size() > 1 ? " have" : " has") + " yet to restart in KRaft mode";
            case NOT_FINALISED -> "the metadata has been in KRaft" + since + ", but the controllers have yet to restart "
                + "without ZooKeeper";
            case FINALISED -> "without ZooKeeper" + since;
        };
    }

    /** A sentence for lists that show imported things. */
    public static String of(Import imported) {
        return "Offsets " + imported.first() + " to " + imported.last() + " were imported from ZooKeeper: what they set is older "
            + "than their time.";
    }
}
