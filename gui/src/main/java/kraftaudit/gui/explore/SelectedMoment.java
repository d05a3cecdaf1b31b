package kraftaudit.gui.explore;

import java.time.Duration;
import java.time.Instant;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.facts.lineage.Generations;

/** What the window answers for. It is a time, a high watermark or the end of the files, and never a mixture of them. */
public sealed interface SelectedMoment {
    SelectedMoment END = new End();

    /** The same for the code behind {@code --at}. */
    Moment asOption();

    /** @param millis since 1970 */
    record Time(long millis) implements SelectedMoment {
        @Override
        public Moment asOption() {
            return new Moment.Time(Instant.ofEpochMilli(millis), Duration.ofMillis(1));
        }
    }

    /**
     * After a restore or a wipe, the same high watermark can occur twice.
     *
     * @param generation the {@link Generations#key key} of its log; empty for the log that the window shows
     */
    record HighWatermark(long value, String generation) implements SelectedMoment {
        public HighWatermark(long value) {
            this(value, "");
        }

        @Override
        public Moment asOption() {
            return new Moment.Offset(value);
        }
    }

    /** The present, as far as the files show it. */
    record End() implements SelectedMoment {
        @Override
        public Moment asOption() {
            return Moment.END;
        }
    }
}
