package kraftaudit.audit.facts;

import java.util.Optional;
import java.util.stream.Collectors;
import kraftaudit.audit.Profiles;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.record.Profile;

/** Describes records whose bytes fit another type. */
public final class Lookalikes {
    private Lookalikes() {
    }

    /** What a record looks like, and which key the profiles give to ClusterIdRecord. */
    public static String words(Event.Lookalike lookalike, Profile profile) {
        // Any record with one string fits, and that string can be a secret.
        String id = lookalike.clusterId().map(value -> DirectoryId.parse(value).isPresent() ? value : "(redacted)")
            .map(value -> "ClusterIdRecord " + value).orElse("");
        String controller = lookalike.controllerId().isPresent()
            ? "UnregisterControllerRecord " + lookalike.controllerId().getAsInt() + ", which 4.4.0 writes under 29" : "";
        String found = !id.isEmpty() && !controller.isEmpty() ? "the bytes fit both " + id + " and " + controller
            : "looks like " + (id.isEmpty() ? controller : "a " + id);
        return found + "; " + profile.name() + " has ClusterIdRecord at " + profile.apiKey() + others(profile);
    }

    /** Under which numbers the ClusterIdRecord was found, as a clause; empty if they are those that were assumed. */
    public static Optional<String> found(Profile profile) {
        return profile.replaces().map(assumed -> "written by a Kafka build that uses its own numbers: record type "
            + profile.apiKey() + " (expected " + assumed.apiKey() + ") and feature level " + profile.firstLevel()
            + " (expected " + assumed.firstLevel() + "). That is harmless, because KIP-1262 is still a draft. To make future "
            + "audits expect these numbers, add --profile " + Profiles.numbers(profile));
    }

    private static String others(Profile profile) {
        return Profiles.builtIn().stream().filter(p -> !p.name().equals(profile.name()))
            .map(p -> ", " + p.name() + " at " + p.apiKey()).collect(Collectors.joining());
    }
}
