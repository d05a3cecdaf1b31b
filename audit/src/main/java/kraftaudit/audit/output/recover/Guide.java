package kraftaudit.audit.output.recover;

import java.util.List;
import java.util.OptionalInt;

/**
 * What a person does to bring a quorum back. {@link PlanText} prints it, and {@link PlanDocument} has it as data.
 *
 * @param before what to consider and prepare before the first step
 * @param nodes  what becomes of each node
 * @param steps  in this order
 * @param back   how to undo all of it
 */
public record Guide(List<Part> before, List<NodeRole> nodes, List<Step> steps, List<Part> back) {
    public Guide {
        before = List.copyOf(before);
        nodes = List.copyOf(nodes);
        steps = List.copyOf(steps);
        back = List.copyOf(back);
    }

    /** @param nodes nodes that the step is about; empty if its parts name them */
    public record Step(int number, String title, List<Integer> nodes, List<Part> parts) {
        public Step {
            nodes = List.copyOf(nodes);
            parts = List.copyOf(parts);
        }
    }

    /** What a part is for. */
    public enum Kind {
        /** A paragraph to read. */
        WORDS,
        /** Lines to paste into a shell. */
        COMMANDS,
        /** Lines for server.properties. */
        SETTINGS
    }

    /** @param node the node that the part is for; empty for every node of the step */
    public record Part(Kind kind, OptionalInt node, String text) {
    }

    /** What becomes of a node. @param was such as {@code broker} */
    public record NodeRole(int node, String was, String now) {
    }
}
