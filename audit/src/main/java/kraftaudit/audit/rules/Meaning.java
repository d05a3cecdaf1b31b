package kraftaudit.audit.rules;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import kraftaudit.replay.account.nodes.CauseKind;

/**
 * What the findings of one rule mean.
 *
 * @param bearing     empty for the rules about brokers, partitions, settings and disks, which only the audit reports
 * @param causes      the rules whose findings can explain those of this one
 * @param memberFault the fault of the quorum's members that can explain them
 * @param causeKind   the kind of cause that they all have
 */
public record Meaning(Subject subject, Optional<Bearing> bearing, List<RuleId> causes, Optional<MemberFault> memberFault,
                      CauseKind causeKind, Set<Trait> traits) {
    /** The control that a rule belongs to. A VIOLATION always fails it, and a NOTE never affects it. */
    public record Bearing(Control control, IfIrregular ifIrregular) {
    }

    /** What an IRREGULAR finding does to the control. */
    public enum IfIrregular { NO_EFFECT, INCOMPLETE, FAIL }

    public enum Trait {
        /** Even a NOTE becomes a diagnosis, because it rules out an all-clear. */
        DOUBT_AS_NOTE,
        /** A recovery of the quorum removes the cause, although the rule is not about the metadata log. */
        SETTLED_BY_RECOVERY,
        /** Kafka itself has broken this rule, so a violation does not suggest that a file was edited. */
        KNOWN_BUG_OF_KAFKA;

        public boolean isOf(RuleId rule) {
            return rule.meaning().traits().contains(this);
        }
    }

    static Meaning about(Subject subject) {
        return new Meaning(subject, Optional.empty(), List.of(), Optional.empty(), CauseKind.NOT_SHOWN, Set.of());
    }

    /** Only a violation affects the control. */
    Meaning under(Control control) {
        return bearing(control, IfIrregular.NO_EFFECT);
    }

    /** An irregular finding means that evidence is missing or ambiguous. */
    Meaning leavingOpen(Control control) {
        return bearing(control, IfIrregular.INCOMPLETE);
    }

    /** An irregular finding means that a record is wrong, missing or unreadable. */
    Meaning failing(Control control) {
        return bearing(control, IfIrregular.FAIL);
    }

    private Meaning bearing(Control control, IfIrregular effect) {
        return new Meaning(subject, Optional.of(new Bearing(control, effect)), causes, memberFault, causeKind, traits);
    }

    Meaning symptomOf(RuleId... rules) {
        return new Meaning(subject, bearing, List.of(rules), memberFault, causeKind, traits);
    }

    Meaning symptomOf(MemberFault fault) {
        return new Meaning(subject, bearing, causes, Optional.of(fault), causeKind, traits);
    }

    Meaning causedBy(CauseKind kind) {
        return new Meaning(subject, bearing, causes, memberFault, kind, traits);
    }

    Meaning with(Trait... all) {
        return new Meaning(subject, bearing, causes, memberFault, causeKind, Set.of(all));
    }
}
