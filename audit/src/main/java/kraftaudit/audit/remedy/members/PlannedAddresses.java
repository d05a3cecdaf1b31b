package kraftaudit.audit.remedy.members;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.reader.event.Endpoint;

/** The addresses that the controllers are to have: those that were chosen for the plan, and otherwise today's. */
public record PlannedAddresses(Addresses today, Map<Integer, List<Endpoint>> chosen) {
    public PlannedAddresses {
        chosen = Map.copyOf(chosen);
    }

    Optional<Endpoint> of(int id, String listener) {
        return chosen.getOrDefault(id, List.of()).stream().filter(address -> address.name().equalsIgnoreCase(listener))
            .findFirst().or(() -> today.of(id, listener));
    }

    PlannedAddresses with(int id, List<Endpoint> addresses) {
        Map<Integer, List<Endpoint>> all = new HashMap<>(chosen);
        all.put(id, addresses);
        return new PlannedAddresses(today, all);
    }
}
