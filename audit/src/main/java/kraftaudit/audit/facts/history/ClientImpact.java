package kraftaudit.audit.facts.history;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.Notice;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Origin;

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

    /** The part that some absences caused, such as the ones of an incident. */
    public ClientImpact during(List<Absence> absences) {
        Set<Notice> notices = absences.stream().map(Absence::notice).collect(Collectors.toSet());
        return new ClientImpact(outages.stream().filter(outage -> notices.contains(outage.absence().notice())).toList());
    }

    public ClientImpact leadersDown() {
        return only(episode -> episode.type() == Episode.Type.LEADER_DOWN);
    }

    /** A partition whose leader was down does not also count as waiting. */
    public ClientImpact waiting() {
        Set<Optional<Entity>> led = leadersDown().episodes().stream().map(Episode::partition).collect(Collectors.toSet());
        return only(episode -> !led.contains(episode.partition()));
    }

    /** The longest time for which one partition failed. It goes on if the partition was offline once Kafka had noticed. */
    public OptionalLong longest(Incident incident, Origin end) {
        record Since(Optional<String> partition, long time) {
        }

        Map<Since, Long> offline = incident.of(Episode.Type.OFFLINE).stream()
            .collect(Collectors.toMap(one -> new Since(one.partition().map(Entity::name), one.from().timestamp()),
                one -> one.milliseconds(end), Math::max));
        return episodes().stream().mapToLong(one -> one.milliseconds(end) + one.ended()
            .map(ended -> offline.get(new Since(one.partition().map(Entity::name), ended.time()))).orElse(0L)).max();
    }
}
