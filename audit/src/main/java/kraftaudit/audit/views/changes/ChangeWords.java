package kraftaudit.audit.views.changes;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.answers.LoggedChange;
import kraftaudit.audit.facts.words.ChangeSentences;
import kraftaudit.audit.facts.words.PartitionSentences;
import kraftaudit.audit.print.English;
import kraftaudit.reader.settings.LevelNames;
import kraftaudit.replay.state.Action;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Partitions;
import kraftaudit.replay.state.Value;

/** Changes as sentences. */
public final class ChangeWords {
    private ChangeWords() {
    }

    /** What a group of changes amounts to, on one line. */
    public static String of(ChangeGroup group) {
        return of(group, LevelNames.BUILT_IN);
    }

    static String of(ChangeGroup group, LevelNames levels) {
        return of(group, group.cause().map(cause -> ChangeSentences.of(cause.change(), levels)).orElse(""));
    }

    /** @param head the words for its cause */
    static String of(ChangeGroup group, String head) {
        List<Change> effects = group.effects().stream().map(LoggedChange::change).toList();
        if (group.cause().isEmpty()) {
            return effects.size() == 1 ? ChangeSentences.of(effects.get(0)) : PartitionSentences.summary(effects);
        }
        Change cause = group.cause().get().change();
        String settings = effects.stream().filter(effect -> effect.entity().kind() == Kind.CONFIG
            && effect.action() == Action.CREATED)
            .flatMap(effect -> effect.differences().stream()).map(setting -> setting.attribute() + "=" + setting.after())
            .collect(Collectors.joining(", "));
        List<Change> partitions = effects.stream().filter(effect -> effect.entity().kind() == Kind.PARTITION).toList();
        if (cause.entity().kind() == Kind.TOPIC) {
            String size = partitions.isEmpty() || !cause.entity().isNamed() ? "" : English.count(partitions.size(), "partition")
                + copies(partitions.get(0));
            return Stream.of(size, settings).filter(part -> !part.isEmpty()).reduce((first, then) -> first + ", " + then)
                .map(parts -> head + ": " + parts).orElse(head);
        }
        return head + (partitions.isEmpty() ? "" : partitions.size() == 1 ? ": " + ChangeSentences.of(partitions.get(0))
            : ": " + PartitionSentences.summary(partitions));
    }

    private static String copies(Change partition) {
        return partition.action() == Action.CREATED && partition.of(Partitions.REPLICAS).after() instanceof Value.Ids replicas
            ? ", " + English.count(replicas.count(), "replica") : "";
    }
}
