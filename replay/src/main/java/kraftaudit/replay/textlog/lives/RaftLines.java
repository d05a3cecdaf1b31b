package kraftaudit.replay.textlog.lives;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import kraftaudit.reader.text.Stamp;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.textlog.RaftState;

/** The lines of one run that are about its Raft client. Their order matters, so they are not folded like other events. */
final class RaftLines {
    private final List<Step> steps = new ArrayList<>();

    /** One line. A transition can have several messages, or none. */
    static final class Step {
        private final Stamp stamp;
        private final long line;
        private final List<RaftMessage> messages;
        private Optional<Transition> transition;
        private boolean mayBeForged;

        Step(Stamp stamp, long line, List<RaftMessage> messages, Optional<Transition> transition) {
            this.stamp = stamp;
            this.line = line;
            this.messages = messages;
            this.transition = transition;
        }

        Stamp stamp() {
            return stamp;
        }

        long line() {
            return line;
        }

        List<RaftMessage> messages() {
            return messages;
        }

        Optional<Transition> transition() {
            return transition;
        }

        boolean mayBeForged() {
            return mayBeForged;
        }

        /** Marks it as a line that a client could have forged. */
        void doubt() {
            mayBeForged = true;
        }

        /** Whether a transition is missing between the state that the node had entered last, and this line. */
        boolean contradicts(Transition.State last) {
            return transition.filter(next -> next.skips(last)).isPresent() || messages.stream()
                .anyMatch(message -> message instanceof RaftMessage.Committed commit && commit.epoch() > last.epoch());
        }
    }

    /**
     * A waiting leader repeats its line with every record, a stuck follower with every fetch, and a lonely voter with every
     * election. Only the first and the last one are kept. Returns whether it took the place of such a repetition.
     */
    boolean add(Step next) {
        boolean repeats = steps.size() > 1 && (repeatsMessage(next) || continuesCampaign(next));
        if (repeats) {
            Optional<Transition.State> from = steps.removeLast().transition.flatMap(Transition::from);
            next.transition = next.transition.map(own -> new Transition(from, own.to(), false));
        }
        steps.add(next);
        return repeats;
    }

    private boolean repeatsMessage(Step next) {
        boolean isRepeatable = next.messages.stream()
            .anyMatch(said -> said instanceof RaftMessage.Waits || said instanceof RaftMessage.FailedAppend);
        return isRepeatable && steps.reversed().stream().limit(2).allMatch(earlier -> earlier.messages.equals(next.messages));
    }

    private boolean continuesCampaign(Step next) {
        Step last = steps.getLast();
        return last.messages.isEmpty() && last.transition.isPresent()
            && next.transition.filter(own -> own.continuesCampaignOf(last.transition.get())).isPresent();
    }

    List<Step> steps() {
        return steps;
    }

    Stream<Transition> transitions() {
        return steps.stream().flatMap(step -> step.transition.stream());
    }

    Stream<RaftMessage> messages() {
        return steps.stream().flatMap(step -> step.messages.stream());
    }

    /** Whether it has a line that the Raft client logs at INFO whenever it starts. */
    boolean hasStart() {
        return messages().anyMatch(message -> message instanceof RaftMessage.Initialized || message == RaftMessage.Break.START);
    }

    /** Whether it has a line that the Raft client logs at INFO whenever it starts or finds a leader. */
    boolean hasState() {
        return hasStart() || messages().anyMatch(RaftMessage.Entered.class::isInstance);
    }

    /** Whether the last lines of a leader are missing. They would show its last voter changes, which are those that get lost. */
    boolean lacksEndOfLeadership() {
        List<Step> chain = steps.stream().filter(step -> step.transition.isPresent()).toList();
        for (int i = 1; i < chain.size(); i++) {
            Transition.State entered = chain.get(i - 1).transition.orElseThrow().to();
            if (entered.role() == RaftState.Role.LEADER && !chain.get(i - 1).mayBeForged && !chain.get(i).mayBeForged
                && chain.get(i).transition.orElseThrow().from().filter(left -> left.role() != entered.role()).isPresent()) {
                return true;
            }
        }
        return false;
    }

    /** Passes on the lines that neither a start has repeated nor a client could have forged. */
    void outsideStarts(BiConsumer<Stamp, RaftMessage> receiver) {
        boolean inStart = false;
        for (Step step : steps.reversed()) {
            for (RaftMessage message : step.messages.reversed()) {
                inStart = message instanceof RaftMessage.Initialized || inStart && message != RaftMessage.Break.START;
                if (!inStart && !step.mayBeForged) {
                    receiver.accept(step.stamp, message);
                }
            }
        }
    }
}
