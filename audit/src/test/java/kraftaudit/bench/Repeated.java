package kraftaudit.bench;

import java.util.Locale;
import java.util.StringJoiner;
import kraftaudit.written.WrittenLog;

/** An event of which a log can have any number. */
enum Repeated {
    RESTARTS, COMBINED_RESTARTS, EPOCHS, VOTER_CHANGES;

    private static final int BROKERS = 3;
    private static final int COMBINED = 2;

    /** Controller 1 leads at its end. */
    WrittenLog log(int count) {
        StringJoiner log = new StringJoiner("; ").add("static 1 2 3; lead 1 + kraft 1 + voters 1 2 3; mv 21");
        for (int i = 0; i < count; i++) {
            log.add(switch (this) {
                case RESTARTS -> restart(i);
                case COMBINED_RESTARTS -> combinedRestart(i);
                case EPOCHS -> "lead " + (1 + (count - 1 - i) % 3);
                case VOTER_CHANGES -> i % 2 == 0 ? "voters 1 2 3 4" : "voters 1 2 3";
            }).add("noop 4");
        }
        return WrittenLog.of(log.toString());
    }

    private static String restart(int index) {
        String first = index < BROKERS ? "noop" : "fence " + registration(index - BROKERS);
        return first + "; broker " + registration(index) + "; unfence " + registration(index);
    }

    /** A broker's epoch is the offset of its registration. The first has offset 5, and a restart takes 7 records. */
    private static String registration(int index) {
        return (11 + index % BROKERS) + " epoch " + (5 + 7 * index);
    }

    /** The controller in the same process registers too, which takes one more record. Node 1 keeps the lead. */
    private static String combinedRestart(int index) {
        String first = index < COMBINED ? "noop" : "fence " + combinedRegistration(index - COMBINED);
        return first + "; broker " + combinedRegistration(index) + "; controller " + (2 + index % COMBINED) + " process "
            + (1 + index / COMBINED) + "; unfence " + combinedRegistration(index);
    }

    private static String combinedRegistration(int index) {
        return (2 + index % COMBINED) + " epoch " + (5 + 8 * index);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
