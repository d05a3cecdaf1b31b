package kraftaudit.replay.account.facts;

import java.util.List;
import java.util.stream.Stream;

/** Why a fault became an outage, or why the outage lasted longer. */
public sealed interface Factor {
    default Stream<Fault> faults() {
        return switch (this) {
            case NoVoterToSpare(Fault away, _) -> Stream.of(away);
            case NoReplicaToSpare(Fault away) -> Stream.of(away);
            case RolledTooEarly(Fault stopped, Fault earlier) -> Stream.of(stopped, earlier);
            case NobodyCouldFence(_, List<Trigger> own) -> Trigger.faults(own).stream();
            case OtherFault(Fault fault) -> Stream.of(fault);
            case OtherVoterRemoved _, FewerVoters _ -> Stream.empty();
        };
    }

    /** A voter was away already, so the quorum had none to spare. */
    record NoVoterToSpare(Fault away, When since) implements Factor {
    }

    /** While a voter was away, another one was removed, of which no fault is known. */
    record OtherVoterRemoved(VoterStep change) implements Factor {
    }

    /** A voter had been removed shortly before, and the voters until then would have kept their majority. */
    record FewerVoters(VoterStep change) implements Factor {
    }

    /** A replica of the same partitions was away already. */
    record NoReplicaToSpare(Fault away) implements Factor {
    }

    /** A node was stopped before the one before it was back, or back in sync. */
    record RolledTooEarly(Fault stopped, Fault earlier) implements Factor {
    }

    /** While nothing is committed, no broker is fenced and no ISR shrinks. */
    record NobodyCouldFence(QuorumSpell spell, List<Trigger> triggers) implements Factor {
    }

    /** Another fault did harm of its own at the same time. */
    record OtherFault(Fault fault) implements Factor {
    }
}
