package kraftaudit.audit.remedy;

import java.util.List;
import java.util.Objects;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.health.Incident;

/** What a finding goes back to. Assessments that have a root cause in common become one diagnosis. */
public sealed interface RootCause {
    /** States of the cluster that several rules notice. */
    enum Shared implements RootCause {
        /** Nodes are down together, and the quorum is with them. */
        NODES_DOWN,
        FAILED_ELECTIONS,
        VOTER_WITH_NEW_DISK,
        /** The diagnosis that the model of the quorum's members gives. */
        MEMBERS,
        /** What that diagnosis takes in. */
        MEMBER_SYMPTOM,
        SPLIT,
        /** A voter change keeps the leader from committing. */
        ONGOING_STALL,
        BEGUN_RECOVERY,
        BLOCKED_BY_REPAIR,
        OVERTAKEN_REPAIR,
        /** Failed leaders were replaced, and no text log shows what they discarded when they came back. */
        UNSEEN_TRUNCATIONS,
        /** The copies hold no record of the period that was asked for. */
        PERIOD_NOT_EXAMINED,
        /** Only the operator can tell, so the headline asks. */
        RUNNING_OR_CRASHED
    }

    /** All findings of a rule that bring no root cause of their own. */
    record OfRule(Enum<?> id) implements RootCause {
    }

    /** An incident as a whole. */
    record OfIncident(Incident incident) implements RootCause {
        @Override
        public boolean equals(Object other) {
            return other instanceof OfIncident that && Objects.equals(incident, that.incident);
        }

        /** The hash of the incident would cover each of its episodes and changes. */
        @Override
        public int hashCode() {
            return Long.hashCode(incident.until().offset());
        }
    }

    /** A time in which the quorum committed late. It is the outage, so it leads the faults behind it. */
    record OfLateCommits(Interval time) implements RootCause {
    }

    /** A voter change that held up all commits for a time. */
    record OfStall(Interval time) implements RootCause {
    }

    /** An outage as the account tells it. It leads whatever the rules say about it. */
    record OfAccount(Interval time) implements RootCause {
    }

    /** A fault that is in no incident. */
    record OfFault(Absence fault) implements RootCause {
    }

    /** The messages that an incident has cost, or may cost. They are a diagnosis apart for each urgency. */
    record LossIn(Incident incident, Urgency urgency) implements RootCause {
    }

    /** The writes that a replaced leader had not replicated. No transaction is among them, because those use acks=all. */
    record Unreplicated(long time) implements RootCause {
    }

    /**
     * Something about the present that is worth a look, although nothing shows that it does harm. It rules out an all-clear,
     * and gives way to a pressing diagnosis of its nodes.
     */
    record Look(Class<?> reporter, Object subject) implements RootCause {
    }

    /** What one class reports, as far as it has equal traits. Only that class looks at them. */
    record Own(Class<?> reporter, List<Object> traits) implements RootCause {
    }

    default boolean isLook() {
        return this instanceof Look;
    }

    /** Whether it is only a loss that an outage may have caused. That says nothing about how the cluster is now. */
    default boolean isUnseenLoss() {
        return this == Shared.UNSEEN_TRUNCATIONS;
    }

    static RootCause own(Class<?> reporter, Object... traits) {
        return new Own(reporter, List.of(traits));
    }

    static RootCause of(Incident incident) {
        return new OfIncident(incident);
    }
}
