package kraftaudit.replay.account.facts;

import java.util.List;
import java.util.stream.Stream;

/** Something without which there would have been no incident. */
public sealed interface Trigger {
    static List<Fault> faults(List<Trigger> triggers) {
        return triggers.stream().flatMap(trigger -> switch (trigger) {
            case OfFault(Fault fault) -> Stream.of(fault);
            case OfVoterChange _ -> Stream.empty();
        }).toList();
    }

    record OfFault(Fault fault) implements Trigger {
    }

    /** The voters before it had a majority, and those after it had none. */
    record OfVoterChange(VoterStep change) implements Trigger {
    }
}
