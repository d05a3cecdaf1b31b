package kraftaudit.audit.facts;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A sentence of a verdict. Those that ask the user to do something with this program are values, because the command line names
 * a command or an option where the window has a button. {@link CommandLineAdvice} has the words for the command line.
 */
public sealed interface Advice {
    /** Sentences that read the same everywhere. */
    record Plain(String text) implements Advice {
    }

    /** Refers to the diagnoses of the audit, or to its plan. */
    enum SeeAudit implements Advice {
        FOLLOW_PLAN, OTHERWISE_FOLLOW_PLAN, SAFE_STEPS, RESTORE_QUORUM, WHAT_WAS_LOST, WHY_NO_LEADER, OF_CURRENT_COPIES,
        OF_OWN_FILES, UNLESS_SEPARATE_CLUSTERS, REPORT_BUG
    }

    /** Refers to something that the user can tell the check, or has told it. */
    enum Input implements Advice {
        GIVE_LOG_ZONE, END_LATER, STATE_STOPPED, STATE_STATIC_VOTERS, CORRECT_STATIC_VOTERS, STATE_NO_RECORD,
        STATE_RECORD_NUMBERS, STATE_OTHER_KEY, NO_RECORD_AS_STATED
    }

    /** Copy a node again in a way that records the time of the copy. */
    enum Collect implements Advice {
        IF_DISK_EXISTS, IF_STILL_DOWN
    }

    /** Audit these controllers again, this time with their meta.properties. */
    record AuditWithIdentity(List<Integer> controllers) implements Advice {
    }

    /** Get the steps that lead to these voters. */
    record PlanVoters(List<Integer> voters) implements Advice {
    }

    /** Begin the period after a restore, a wipe or a split. */
    record BeginAt(Instant time) implements Advice {
    }

    /** A period that passes. Each bound is a time or an offset, and an empty one stays as it is. */
    record ShorterPeriod(Optional<String> since, Optional<String> until) implements Advice {
    }

    /** State that the lost voter change with this id was given up. */
    record AcceptLoss(String id) implements Advice {
    }

    /** @param claim what the operator would state about the moments with these ids, as a clause */
    record StateMoments(List<String> ids, String claim) implements Advice {
    }
}
