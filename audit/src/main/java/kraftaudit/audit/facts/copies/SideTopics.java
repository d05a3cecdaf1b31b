package kraftaudit.audit.facts.copies;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.replay.Branch;
import kraftaudit.replay.lineage.UnrelatedLogs;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;

/**
 * One of the metadata logs of which a plan can keep only one, with the topics and messages that another one lacks. It is a whole
 * history, or one of the {@link SplitSides}.
 */
public record SideTopics(Analysis history, Branch branch, List<String> names, SideMessages messages) {
    /** What a plan gives up with a history, the least first. The files cannot say which messages matter, so none are counted. */
    public enum Stake { NOTHING, EMPTY_TOPICS, MESSAGES, CHOSEN }

    private record OwnTopics(List<String> names, SideMessages messages) {
    }

    /** For a history that has records. Unrelated logs have no topic in common, even if the names are the same. */
    public static SideTopics of(Analysis history) {
        return new SideTopics(history, history.cluster().main().orElseThrow(), namesIn(history), own(history).messages());
    }

    /** All topics of a history, sorted. */
    public static List<String> namesIn(Analysis history) {
        return own(history).names();
    }

    /** False only if it has no topics, or the copies show that they are empty. Tools create such topics again. */
    public static boolean mayHaveMessages(Analysis history) {
        return own(history).messages().mayExist();
    }

    public static Stake stake(Analysis history) {
        if (history.isChosen()) {
            return Stake.CHOSEN;
        }
        if (mayHaveMessages(history)) {
            return Stake.MESSAGES;
        }
        return namesIn(history).isEmpty() ? Stake.NOTHING : Stake.EMPTY_TOPICS;
    }

    /**
     * The one that a plan keeps, of an old history and one that began when controllers were formatted again. If both have
     * messages, there is no plan until the operator has chosen.
     */
    public static Analysis kept(Analysis old, Analysis anew) {
        return stake(anew).compareTo(stake(old)) > 0 ? anew : old;
    }

    private static OwnTopics own(Analysis history) {
        return history.derivedForPeriod(OwnTopics.class, one -> {
            List<SideMessages.Topic> topics = SideMessages.Topic.of(ownTopics(one), one.entitiesAtEnd(Kind.PARTITION));
            return new OwnTopics(topics.stream().map(SideMessages.Topic::name).sorted().toList(), SideMessages.of(one, topics));
        });
    }

    /** A log that has begun to overwrite this one leaves its topics here: whole, or known only by their ids. */
    private static Stream<Entity> ownTopics(Analysis history) {
        Set<DirectoryId> fetched = history.neighbours().stream()
            .filter(other -> UnrelatedLogs.of(history.cluster(), other.cluster()).filter(logs -> !logs.splices().isEmpty())
                .isPresent())
            .flatMap(other -> other.entitiesAtEnd(Kind.TOPIC)).flatMap(topic -> topic.id().stream()).collect(Collectors.toSet());
        return history.entitiesAtEnd(Kind.TOPIC).filter(topic -> topic.id().filter(fetched::contains).isEmpty());
    }
}
