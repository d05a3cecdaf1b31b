package kraftaudit.audit.rules;

import java.util.List;

/** The result of one rule, for one cluster or for the whole capture. */
public sealed interface Outcome {
    /** The word that every output uses. */
    String word();

    /** @param examined number of things that were checked; may be 0 */
    record Held(long examined) implements Outcome {
        @Override
        public String word() {
            return "held";
        }
    }

    /**
     * @param findings  at least one
     * @param examined  number of things that were checked
     * @param undecided what else could not be decided; empty if nothing
     */
    record Broken(List<Finding> findings, long examined, String undecided) implements Outcome {
        public Broken {
            findings = List.copyOf(findings);
            if (findings.isEmpty()) {
                throw new IllegalArgumentException("broken without a finding");
            }
        }

        @Override
        public String word() {
            return "broken";
        }
    }

    /** @param why a clause without a full stop */
    record NotApplicable(String why) implements Outcome {
        @Override
        public String word() {
            return "not applicable";
        }
    }

    /**
     * @param why    a clause without a full stop
     * @param defect whether the rule itself failed, which is a bug of this program
     */
    record Undecided(String why, boolean defect) implements Outcome {
        @Override
        public String word() {
            return "undecided";
        }
    }
}
