package kraftaudit.audit.remedy;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.replay.account.nodes.Blame;
import kraftaudit.replay.health.Incident;

/**
 * What a rule knows about a finding beyond its message.
 *
 * @param rootCauses at least one. Several show that what other rules report apart is one event
 * @param summary    one or two whole sentences that stand on their own; if it is empty, the message of the finding is used
 * @param why        further sentences: the cause, and how we know
 * @param time       when it began, in milliseconds since 1970
 * @param partitions the names of all partitions that have this urgency
 * @param evidence   places beyond that of the finding, such as {@code node2/logs/server.log:48211}
 * @param blame      the kind of its cause; if it is empty, the rule's page or the incident decides
 * @param gist       the cause alone, for the first screen; if it is empty, the first sentences of {@code why} serve
 */
public record Assessment(Urgency urgency, List<RootCause> rootCauses, Role role, String summary, List<String> why,
                         OptionalLong time, List<Integer> nodes, List<String> partitions, List<String> evidence,
                         List<Action> actions, Optional<Blame> blame, Optional<List<String>> gist) {
    public Assessment {
        rootCauses = List.copyOf(rootCauses);
        why = List.copyOf(why);
        nodes = List.copyOf(nodes);
        partitions = List.copyOf(partitions);
        evidence = List.copyOf(evidence);
        actions = List.copyOf(actions);
    }

    /** Among assessments with one root cause and one urgency, the one with the first role gives the summary. */
    public enum Role {
        /** Everything else in the cluster follows from it, and only its own actions count. */
        CAUSE_OF_ALL,
        CAUSE,
        PLAIN,
        /** Its summary is listed under the cause. */
        CONSEQUENCE,
        /** Its summary would only repeat that of the others, and is used only if there is no other. */
        DETAIL
    }

    public static Assessment of(Urgency urgency, RootCause rootCause, String summary) {
        return of(urgency, List.of(rootCause), summary);
    }

    /** For all that one class reports. */
    public static Assessment of(Urgency urgency, Class<?> reporter, String summary) {
        return of(urgency, RootCause.own(reporter), summary);
    }

    public static Assessment of(Urgency urgency, List<RootCause> rootCauses, String summary) {
        return new Assessment(urgency, rootCauses, Role.PLAIN, summary, List.of(), OptionalLong.empty(), List.of(), List.of(),
            List.of(), List.of(), Optional.empty(), Optional.empty());
    }

    /** See {@link RootCause.Look}. Those with equal subjects are one diagnosis. */
    public static Assessment worthALook(Class<?> reporter, Object subject, int node, String summary) {
        return of(Urgency.UNCERTAIN, new RootCause.Look(reporter, subject), summary).about(List.of(node));
    }

    public boolean isLook() {
        return rootCause().isLook();
    }

    /** The first of its root causes. */
    public RootCause rootCause() {
        return rootCauses.get(0);
    }

    /** The incident that is one of its root causes, or whose loss is. */
    public Optional<Incident> incident() {
        return rootCauses.stream().<Incident>flatMap(root -> switch (root) {
            case RootCause.OfIncident whole -> Stream.of(whole.incident());
            case RootCause.LossIn loss -> Stream.of(loss.incident());
            case RootCause.Shared _, RootCause.OfRule _, RootCause.OfLateCommits _, RootCause.OfFault _, RootCause.Look _,
                RootCause.Unreplicated _, RootCause.Own _, RootCause.OfStall _, RootCause.OfAccount _ -> Stream.empty();
        }).findFirst();
    }

    public Assessment as(Role other) {
        return new Assessment(urgency, rootCauses, other, summary, why, time, nodes, partitions, evidence, actions, blame, gist);
    }

    public Assessment blaming(Blame cause) {
        return new Assessment(urgency, rootCauses, role, summary, why, time, nodes, partitions, evidence, actions,
            Optional.of(cause), gist);
    }

    /** The same, as one event with other root causes. */
    public Assessment joining(List<RootCause> others) {
        return new Assessment(urgency, concat(rootCauses, others), role, summary, why, time, nodes, partitions,
            evidence, actions, blame, gist);
    }

    public Assessment saying(String other) {
        return new Assessment(urgency, rootCauses, role, other, why, time, nodes, partitions, evidence, actions, blame, gist);
    }

    /** With further sentences about the cause. */
    public Assessment because(List<String> sentences) {
        return new Assessment(urgency, rootCauses, role, summary, concat(why, sentences), time, nodes, partitions, evidence,
            actions, blame, gist);
    }

    public Assessment inShort(List<String> cause) {
        return new Assessment(urgency, rootCauses, role, summary, why, time, nodes, partitions, evidence, actions, blame,
            Optional.of(List.copyOf(cause)));
    }

    /** With sentences that change how the headline is to be read, and so stay on the first screen. */
    public Assessment noting(List<String> sentences) {
        return because(sentences).inShort(concat(sentences, gist.orElse(why)));
    }

    public Assessment because(String sentence) {
        return because(List.of(sentence));
    }

    public Assessment because(Optional<String> sentence) {
        return because(sentence.stream().toList());
    }

    /** @param timestamp negative if it is unknown */
    public Assessment at(long timestamp) {
        OptionalLong known = timestamp < 0 ? OptionalLong.empty() : OptionalLong.of(timestamp);
        return new Assessment(urgency, rootCauses, role, summary, why, known, nodes, partitions, evidence, actions, blame, gist);
    }

    public Assessment about(List<Integer> ids) {
        List<Integer> known = ids.stream().filter(id -> id >= 0).toList();
        return new Assessment(urgency, rootCauses, role, summary, why, time, known, partitions, evidence, actions, blame, gist);
    }

    public Assessment affecting(List<String> names) {
        return new Assessment(urgency, rootCauses, role, summary, why, time, nodes, names, evidence, actions, blame, gist);
    }

    public Assessment shownBy(List<String> places) {
        return new Assessment(urgency, rootCauses, role, summary, why, time, nodes, partitions, places, actions, blame, gist);
    }

    /** With further actions. */
    public Assessment needs(List<Action> more) {
        return new Assessment(urgency, rootCauses, role, summary, why, time, nodes, partitions, evidence, concat(actions, more),
            blame, gist);
    }

    public Assessment withoutActions() {
        return new Assessment(urgency, rootCauses, role, summary, why, time, nodes, partitions, evidence, List.of(), blame, gist);
    }

    public Assessment needs(Action action) {
        return needs(List.of(action));
    }

    public Assessment needs(Optional<Action> action) {
        return needs(action.stream().toList());
    }

    private static <T> List<T> concat(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
