package kraftaudit.audit.facts.words;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.facts.history.Discard;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.copy.traces.RaftMessage;

/** Turns a {@link Discard} into words. */
public final class DiscardWords {
    private static final int NAMED = 3;

    private DiscardWords() {
    }

    /** A clause on who wrote how much, and what. */
    public static String clause(Discard lost) {
        String leader = lost.leader().isPresent() ? "controller " + lost.leader().getAsInt() : "the leader";
        String until = lost.until().isPresent() ? " until " + Times.second(lost.until().getAsLong(), lost.from()) : "";
        List<String> named = Stream.concat(lost.changes().stream().map(ChangeSentences::of),
            lost.logged().stream().sorted(Comparator.comparing(RaftMessage.Applied::what)).map(DiscardWords::of)).distinct()
                    .toList();
        String more = named.size() > NAMED ? "; and " + Names.count(named.size() - NAMED, "more change") : "";
        return leader + " wrote " + Names.count(lost.count(), "more record") + " from " + Times.second(lost.from()) + until
            + ", which " + (lost.count() == 1 ? "was" : "were") + " discarded"
            + (named.isEmpty() ? "" : " (" + String.join("; ", named.subList(0, Math.min(NAMED, named.size()))) + more + ")");
    }

    private static String of(RaftMessage.Applied applied) {
        String subject = applied.topic().isEmpty() ? "brokers" : "topic " + applied.topic();
        return switch (applied.what()) {
            case CREATED -> subject + " created";
            case DELETED -> subject + " deleted";
            case SETTING -> subject + ": " + (applied.setting().isEmpty() ? "a setting" : applied.setting()) + " changed";
        };
    }
}
