package kraftaudit.audit.rules.catalogue;

import kraftaudit.audit.WrittenCapture;

/**
 * A history that a rule accepts, and a mutant of it that the rule must reject.
 *
 * @param rule     id of the rule
 * @param name     what was changed, in a few words
 * @param accepted the rule examines something in it and holds, and nothing serious is wrong with it
 * @param mutant   breaks the rule, and no other rule that its page does not name
 */
record Mutant(String rule, String name, WrittenCapture accepted, WrittenCapture mutant) {
    @Override
    public String toString() {
        return rule + " " + name;
    }
}
