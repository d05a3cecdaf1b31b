package kraftaudit.audit.facts.settings;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.facts.settings.Values.Check;
import kraftaudit.audit.facts.settings.Values.Stop;
import kraftaudit.audit.print.English;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.settings.Caveats;
import kraftaudit.reader.settings.Launch;
import kraftaudit.reader.settings.Release;

/**
 * Whether Kafka starts with the settings of a node. Only if both lists are empty is that known.
 *
 * @param refusals empty unless every release in question refuses the settings
 * @param doubts   the most telling first
 */
public record Acceptance(List<Refusal> refusals, List<Doubt> doubts) {
    public Acceptance {
        refusals = refusals.stream().distinct().toList();
        doubts = doubts.stream().distinct().sorted(Comparator.comparing(Doubt::kind)).toList();
    }

    /** @param releases those that the node may run; at least one */
    public static Acceptance of(ServerSettings settings, List<Release> releases) {
        return of(Values.of(settings, releases));
    }

    /** @param readings the same settings as each possible release reads them */
    static Acceptance of(List<Values> readings) {
        if (readings.getFirst().isPrinted()) {
            // Kafka prints its settings once it has accepted them, but a part of them is not kept.
            return new Acceptance(List.of(), List.of(new Doubt(Doubt.Kind.LEFT_OUT, "")));
        }
        List<Acceptance> each = readings.stream().map(values -> of(values)).toList();
        List<Doubt> doubts = each.stream().flatMap(one -> one.doubts.stream()).toList();
        if (each.stream().anyMatch(one -> one.refusals.isEmpty())) {
            Stream<Doubt> disputed = each.stream().flatMap(one -> one.refusals.stream())
                .map(refusal -> new Doubt(Doubt.Kind.RELEASE, refusal.key()));
            return new Acceptance(List.of(), Stream.concat(disputed, doubts.stream()).toList());
        }
        List<Refusal> ofNewest = each.getLast().refusals;
        List<Refusal> ofAll = ofNewest.stream().filter(refusal -> each.stream().allMatch(one -> one.refuses(refusal.key())))
            .toList();
        return new Acceptance(ofAll.isEmpty() ? ofNewest : ofAll, doubts);
    }

    /** A missing setting decides nothing, because the node can get it in another way. */
    boolean isDecided() {
        return refusals.isEmpty() ? doubts.isEmpty() : refusals.stream().anyMatch(one -> one.kind() != Refusal.Kind.MISSING);
    }

    private boolean refuses(String key) {
        return refusals.stream().anyMatch(refusal -> refusal.key().equals(key));
    }

    private static Acceptance of(Values values) {
        List<Stop> stops = new ArrayList<>(run(values, ValueChecks.of(values)));
        for (String name : values.settings().launch().map(Launch::missing).orElse(List.of())) {
            stops.add(Values.refusal(Refusal.Kind.SCRIPT, name, "its image's start script ends because " + name + " is not set"));
        }
        for (String name : values.settings().launch().map(Launch::forbidden).orElse(List.of())) {
            stops.add(Values.refusal(Refusal.Kind.SCRIPT, name, "its image's start script ends because " + name + " is set"
                + (name.equals("KAFKA_PORT") ? " (Kubernetes sets it for a Service named kafka)" : "")));
        }
        if (values.settings().list("process.roles").isEmpty()) {
            stops.add(withoutRoles(values));
        } else {
            stops.addAll(run(values, RoleChecks.ALL));
            List<Stop> ofListeners = run(values, ListenerChecks.ALL);
            ofListeners.stream().filter(stop -> stop.refusal.isPresent()).findFirst().ifPresent(stops::add);
            ofListeners.stream().filter(stop -> stop.doubt.isPresent()).forEach(stops::add);
            stops.addAll(run(values, RelationChecks.ALL));
            stops.addAll(run(values, UseChecks.ALL));
            stops.addAll(run(values, SiteChecks.ALL));
        }
        return new Acceptance(stops.stream().flatMap(stop -> stop.refusal.stream()).toList(),
            stops.stream().flatMap(stop -> stop.doubt.stream()).toList())
            .with(values.settings().launch().map(Launch::caveats).orElse(Caveats.NONE));
    }

    /** A caveat names the cause of which the unknown values are the effect. */
    private Acceptance with(Caveats caveats) {
        List<Doubt> all = new ArrayList<>();
        if (caveats.mayBeRewritten()) {
            refusals.forEach(refusal -> all.add(new Doubt(Doubt.Kind.UNREAD, "whether its own script corrects that "
                + refusal.what())));
        }
        caveats.gaps().forEach(gap -> all.add(new Doubt(Doubt.Kind.UNREAD, gap)));
        if (!caveats.unset().isEmpty()) {
            all.add(new Doubt(Doubt.Kind.UNREAD, "what the shell sets for " + English.and(caveats.unset())
                + " (assumed to be unset)"));
        }
        doubts.stream().filter(doubt -> doubt.kind() != Doubt.Kind.LEFT_OUT || caveats.gaps().isEmpty()).forEach(all::add);
        return new Acceptance(caveats.mayBeRewritten() ? List.of() : refusals, all);
    }

    /** A plain file without roles can be an excerpt. */
    private static Stop withoutRoles(Values values) {
        ServerSettings settings = values.settings();
        boolean isWholeContainer = settings.launch().filter(launch -> launch.whole() && launch.isContainer()).isPresent();
        if (settings.isInZooKeeperMode() && (!isWholeContainer || values.defines("zookeeper.connect"))) {
            return Values.doubt(Doubt.Kind.ZOOKEEPER, "");
        }
        if (isWholeContainer && settings.values().getOrDefault("process.roles", "").isEmpty()) {
            return Values.refusal(Refusal.Kind.MISSING, "process.roles", "process.roles is not set");
        }
        return Values.doubt(Doubt.Kind.LEFT_OUT, "");
    }

    private static List<Stop> run(Values values, List<Check> checks) {
        List<Stop> stops = new ArrayList<>();
        for (Check check : checks) {
            try {
                check.run(values);
            } catch (Stop stop) {
                stops.add(stop);
            }
        }
        return stops;
    }
}
