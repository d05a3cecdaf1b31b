package kraftaudit.audit.rules.start;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.audit.facts.replicas.Replica;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.remedy.Script;
import kraftaudit.audit.rules.RuleId;

/**
 * Something that keeps a node from starting, makes its start harmful, or stands in the way of an upgrade.
 *
 * @param rule id of the rule that reports it
 * @param node -1 if it is about the cluster
 * @param what what is wrong, as a clause that does not name the node
 * @param fix  its actions, with blocks to paste
 * @param assessment what it adds to the diagnoses and the plan; empty for a note
 * @param clause the words of {@code what}, for a sentence that names the node
 */
public record Problem(RuleId rule, Effect effect, int node, Where where, String what, List<Step> fix,
                      Optional<Assessment> assessment, Clause clause) {
    public Problem {
        fix = List.copyOf(fix);
    }

    /** The worst comes first. */
    public enum Effect {
        /** The start takes committed messages from a partition. */
        LOSES,
        /** The start can do harm. */
        ENDANGERS,
        LOST,
        REFUSES,
        /** The node runs, and something does not work. */
        BROKEN,
        AT_RISK,
        NOTE;

        public Severity severity() {
            return this == LOSES || this == LOST ? Severity.VIOLATION : this == NOTE ? Severity.NOTE : Severity.IRREGULAR;
        }

        Optional<Urgency> urgency() {
            return switch (this) {
                case LOSES, ENDANGERS -> Optional.of(Urgency.ACT_NOW);
                case LOST -> Optional.of(Urgency.LOST);
                case REFUSES, BROKEN -> Optional.of(Urgency.DOWN);
                case AT_RISK -> Optional.of(Urgency.AT_RISK);
                case NOTE -> Optional.empty();
            };
        }

        /** Whether the node should stay down until it is fixed. */
        public boolean forbidsStart() {
            return this == LOSES || this == ENDANGERS;
        }
    }

    /**
     * One step of a fix.
     *
     * @param words    whole sentences
     * @param commands to paste into a shell; may be empty
     */
    public record Step(String words, String commands) {
        static List<Step> of(List<Action> actions) {
            List<Step> steps = new ArrayList<>();
            for (Action action : actions) {
                if (action.type() == Action.Type.KEEP_DOWN && action.text().isEmpty()) {
                    steps.add(new Step("Keep it stopped, and follow the steps of `kraft-audit plan`.", ""));
                } else if (action.tasks().isEmpty() && !action.text().isEmpty()) {
                    steps.add(new Step(action.text(), ""));
                }
                action.tasks().forEach(task -> steps.add(new Step(action.text(), Script.block(task))));
            }
            return steps;
        }
    }

    static Problem of(RuleId rule, Effect effect, BrokerCopy node, String what, Action... fix) {
        return of(rule, effect, node, Clause.onNode(what), fix);
    }

    /** An action without nodes is meant for this node, unless it needs Kafka's tools. */
    static Problem of(RuleId rule, Effect effect, BrokerCopy node, Clause what, Action... fix) {
        List<Action> actions = Stream.of(fix).map(action -> action.nodes().isEmpty() && action.type() != Action.Type.ADMINISTER
            ? action.on(List.of(node.id())) : action).toList();
        return of(rule, effect, node.id(), Where.copy(node.node().disks().get(0).label()), what, actions);
    }

    static Problem ofCluster(RuleId rule, Effect effect, String what, Action... fix) {
        return of(rule, effect, -1, Where.nowhere(), Clause.ofCluster(what), List.of(fix));
    }

    /** A problem of the cluster that the settings of some nodes cause. */
    static Problem ofNodes(RuleId rule, Effect effect, List<Integer> nodes, String what, Action fix) {
        return ofCluster(rule, effect, what, fix).assessed(one -> one.about(nodes));
    }

    /** Problems of one rule with one urgency are one diagnosis, whichever nodes have them. */
    private static Problem of(RuleId rule, Effect effect, int node, Where where, Clause what, List<Action> actions) {
        List<Action> before = effect.forbidsStart() ? List.of(Action.keepDown(List.of(node))) : List.of();
        return new Problem(rule, effect, node, where, what.withPronoun(), Step.of(actions), effect.urgency()
            .map(urgency -> Assessment.of(urgency, RootCause.own(Problem.class, rule, urgency), "").about(List.of(node))
                .needs(before).needs(actions)), what);
    }

    /** The same, as something that the diagnosis of the quorum's members deals with, if there is one. */
    Problem ofMembers() {
        return assessed(one -> Assessment.of(one.urgency(), RootCause.Shared.MEMBER_SYMPTOM, one.summary()).about(one.nodes())
            .needs(one.actions()));
    }

    Problem at(Where other) {
        return new Problem(rule, effect, node, other, what, fix, assessment, clause);
    }

    Problem assessed(UnaryOperator<Assessment> more) {
        return new Problem(rule, effect, node, where, what, fix, assessment.map(more), clause);
    }

    /** A refusal by a node that is running, and that can stay so until it is fixed. */
    Problem atNextRestart(Nodes nodes) {
        String summary = IncidentWords.sentence(nodes.name(List.of(node)) + " may still be running, but refuses to start again: "
            + what());
        return assessed(down -> Assessment.of(Urgency.AT_RISK, RootCause.own(Problem.class, rule, Urgency.AT_RISK), summary)
            .about(down.nodes()).because("Either these files were changed after its last start, or it runs with other ones.")
            .needs(down.actions()));
    }

    /** A note that is still worth a diagnosis, with the actions of its fix. */
    Problem pressing(Action... actions) {
        return new Problem(rule, effect, node, where, what, fix, of(rule, Effect.AT_RISK, node, where, clause, List.of(actions))
            .assessment(), clause);
    }

    Problem affecting(List<Replica> replicas) {
        return assessed(one -> one.affecting(replicas.stream().map(Replica::partition).distinct().toList()));
    }

    /** Something to know about the whole cluster, which keeps no node from starting. */
    static Problem note(RuleId rule, String what, Assessment assessment) {
        return diagnosed(rule, Effect.NOTE, -1, what, assessment);
    }

    /** A problem that has no place in the files, and whose steps are all in its assessment. */
    static Problem diagnosed(RuleId rule, Effect effect, int node, String what, Assessment assessment) {
        return new Problem(rule, effect, node, Where.nowhere(), what, List.of(), Optional.of(assessment), Clause.onNode(what));
    }
}
