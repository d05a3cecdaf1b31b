package kraftaudit.audit.facts.history;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.state.Entity;

/** Some {@link ClientOutage}s taken together, such as those of one incident. Each of them has an episode. */
public record ClientImpact(List<ClientOutage> outages) {
    public ClientImpact {
        outages = outages.stream().filter(outage -> !outage.episodes().isEmpty()).toList();
    }

    public boolean isEmpty() {
        return outages.isEmpty();
    }

    /** False if the files leave open whether clients felt anything. */
    public boolean isCertain() {
        return outages.stream().anyMatch(ClientOutage::isCertain);
    }

    public List<Episode> episodes() {
        return outages.stream().flatMap(outage -> outage.episodes().stream()).toList();
    }

    public ClientImpact only(Predicate<Episode> wanted) {
        return new ClientImpact(outages.stream().map(outage -> new ClientOutage(outage.absence(), outage.isCertain(),
            outage.episodes().stream().filter(wanted).toList())).toList());
    }

    public ClientImpact leadersDown() {
        return only(episode -> episode.type() == Episode.Type.LEADER_DOWN);
    }

    /** A partition whose leader was down does not also count as waiting. */
    public ClientImpact waiting() {
        Set<Optional<Entity>> led = leadersDown().episodes().stream().map(Episode::partition).collect(Collectors.toSet());
        return only(episode -> !led.contains(episode.partition()));
    }
}
