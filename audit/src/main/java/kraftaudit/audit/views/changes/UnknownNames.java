package kraftaudit.audit.views.changes;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Suggestions;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Origin;
import kraftaudit.replay.state.StateFold;

/** Looks through a capture for what the filters name, until each is found. */
final class UnknownNames {
    private Optional<String> name;
    private Optional<String> principal;
    private OptionalInt broker;
    private final Set<String> names = new HashSet<>();
    private final Set<String> principals = new HashSet<>();
    private final Set<String> brokers = new LinkedHashSet<>();
    private boolean setting;

    UnknownNames(Wanted wanted) {
        name = wanted.name();
        principal = wanted.principal();
        broker = wanted.broker();
    }

    private boolean isDone() {
        return name.isEmpty() && principal.isEmpty() && broker.isEmpty();
    }

    List<String> search(CaptureInput capture) throws IOException {
        for (CaptureHistory cluster : capture.clusters()) {
            for (Branch branch : cluster.branches()) {
                if (!isDone()) {
                    search(capture, cluster, branch);
                }
            }
        }
        List<String> sentences = new ArrayList<>();
        name.ifPresent(given -> sentences.add("These copies know no topic or other resource '" + given + "'"
            + (setting ? "; that is the key of a setting, which --kind config shows."
                    : Suggestions.endOfSentence(given, names))));
        principal.ifPresent(given -> sentences.add("These copies know no principal '" + given + "'"
            + Suggestions.endOfSentence(given.substring(given.indexOf(':') + 1), principals)));
        broker.ifPresent(id -> sentences.add("These copies know no broker " + id
            + (brokers.isEmpty() ? "." : "; they know " + English.and(List.copyOf(brokers)) + ".")));
        return sentences;
    }

    private void search(CaptureInput capture, CaptureHistory cluster, Branch branch) throws IOException {
        // Partitions take most of the time. Only they show a name like orders-3, or the id of a topic whose name is unknown.
        boolean partitions = name.filter(glob -> glob.matches("(?s).*[-*?][0-9]*|.*[\\w-]{22}.*")).isPresent();
        try (StateFold fold = capture.analysis(cluster).replay(branch, partitions)) {
            Change.Listener listener = new Change.Listener() {
                @Override
                public void changed(Change change) {
                    see(change.entity());
                }

                @Override
                public void restored(Origin checkpoint) {
                    fold.state().entities().forEach(UnknownNames.this::see);
                }
            };
            // In a log that has lost its start, the state there already has nearly every name.
            fold.advance(branch.held().startOffset(), listener);
            if (!isDone()) {
                fold.advance(branch.isMain() ? Moment.end(cluster) : branch.held().endOffset(), listener);
            }
        }
    }

    private void see(Entity entity) {
        name = name.filter(glob -> !Wanted.isNamed(entity, glob));
        principal = principal.filter(given -> !Wanted.concernsPrincipal(entity, entity::value, given));
        if (broker.isPresent() && Wanted.concernsBroker(entity, entity::value, broker.getAsInt())) {
            broker = OptionalInt.empty();
        }
        if (isDone() || entity.kind() == Kind.PARTITION) {
            return;
        }
        names.add(Wanted.thing(entity));
        switch (entity.kind()) {
            case BROKER -> brokers.add(entity.name());
            case USER -> principals.add(entity.name());
            case ACL -> IntStream.range(0, entity.size()).mapToObj(entity::attribute)
                .forEach(whole -> principals.add(whole.replaceFirst("^User:", "")));
            case CONFIG -> setting |= name.filter(key -> entity.value(key).isGiven()).isPresent();
            default -> { }
        }
    }
}
