package kraftaudit.audit.remedy.repair;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Quote;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.replay.plan.crash.Choice;
import kraftaudit.replay.plan.crash.Offsets;

/** The steps that tell the operator of the partitions in which there is a choice. */
public final class ChoiceWords {
    public static final String OPTION = "--accept-loss";

    private ChoiceWords() {
    }

    /** The option that takes the other way in some partitions. */
    public static String option(Collection<String> partitions) {
        return OPTION + "=" + Quote.shell(String.join(",", new TreeSet<>(partitions)));
    }

    /** Why the option cannot be followed, if it names a partition without a choice. */
    public static Optional<String> notOffered(Collection<String> named, Collection<String> offered) {
        return named.stream().filter(name -> !offered.contains(name)).sorted().findFirst()
            .map(name -> OPTION + ": the plan offers no choice for " + name
                + (offered.isEmpty() ? "" : ", only for " + Names.some(offered.stream().sorted())));
    }

    /** @param recovering whether the option without names is about the metadata */
    static List<Action> of(List<Choice> choices, boolean recovering) {
        List<Action> actions = new ArrayList<>();
        choices.stream().filter(Choice::accepted).forEach(choice -> actions.add(Action.of(Type.CHECK, bothWays(choice))));
        List<Choice> open = choices.stream().filter(choice -> !choice.accepted()).toList();
        if (!open.isEmpty()) {
            actions.add(Action.of(Type.CHECK, otherWay(open, recovering)));
        }
        return actions;
    }

    private static String otherWay(List<Choice> open, boolean recovering) {
        List<String> partitions = open.stream().map(Choice::partition).toList();
        Map<String, Offsets> saved = new LinkedHashMap<>();
        open.forEach(choice -> saved.put(choice.partition(), choice.other().keeps()));
        String how = recovering ? "add `" + option(partitions) + "`" : "run `kraft-audit plan` with `" + OPTION + "`";
        return "No replica has every message, so this plan only saves " + OffsetWords.some(saved) + ". To see what it costs to "
            + "keep those in the topic instead, " + how + ".";
    }

    private static String bothWays(Choice choice) {
        return "Check your choice for " + choice.partition() + ". With " + OPTION + ", " + way(choice.other())
            + ". Without it, " + way(choice.byDefault()) + ". This plan takes the latter out of the topic, and saves any that "
            + "may have been acknowledged. New messages reuse the offsets beyond the end of the chosen log.";
    }

    private static String way(Choice.Way way) {
        return "the topic keeps " + (way.keeps().isEmpty() ? "no further messages" : OffsetWords.of(way.keeps()))
            + " from broker " + way.leader();
    }
}
