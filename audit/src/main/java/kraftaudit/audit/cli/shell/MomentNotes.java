package kraftaudit.audit.cli.shell;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import kraftaudit.audit.answers.LogSpan;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.facts.period.Period;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.CaptureHistory;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Says when a moment may not mean what was intended. The answers themselves tell of times outside the log. */
public final class MomentNotes {
    private MomentNotes() {
    }

    /**
     * Sentences about the moments among the options of a command.
     *
     * @param period whether the command shows a part of the log, and not the state at a high watermark
     */
    public static List<String> of(CommandSpec command, CaptureHistory cluster, boolean period) throws IOException {
        List<String> notes = new ArrayList<>();
        Map<String, Moment> given = new TreeMap<>();
        for (CommandLine.Model.OptionSpec option : command.options()) {
            Object value = option.getValue();
            if ((value instanceof Optional<?> optional ? optional.orElse(null) : value) instanceof Moment moment) {
                given.put(option.longestName(), moment.in(cluster));
                if (moment instanceof Moment.OffsetOrTime both && moment.in(cluster) instanceof Moment.Offset) {
                    notes.add(option.longestName() + " " + both.offset() + " looks like a date, but is taken as an offset. Write "
                        + "a date with hyphens, such as 2026-12-31.");
                }
            }
        }
        for (Map.Entry<String, Moment> option : given.entrySet()) {
            Moment moment = option.getValue();
            switch (moment) {
                case Moment.Offset _, Moment.AtRecord _ -> offset(option.getKey(), moment, cluster, period).ifPresent(notes::add);
                case Moment.Clock clock
                    when given.size() == 1 && LogSpan.of(cluster).filter(span -> span.repeats(clock)).isPresent() -> {
                    notes.add(option.getKey() + " " + clock.clock() + " is taken as "
                        + Times.ifKnown(clock.time(cluster).orElseThrow())
                        + "; the log has earlier days too, which need a date.");
                }
                case Moment.OffsetOrTime _, Moment.End _, Moment.Before _, Moment.Time _, Moment.Clock _ -> { }
            }
        }
        return notes;
    }

    private static Optional<String> offset(String option, Moment moment, CaptureHistory cluster, boolean period)
        throws IOException {
        long offset = moment.firstOffset(cluster);
        long end = cluster.copies().stream().mapToLong(copy -> copy.held().endOffset()).reduce(Moment.end(cluster), Math::max);
        boolean exclusive = moment instanceof Moment.Offset && (!period || option.equals("--until"));
        if (offset > end || offset == end && !exclusive) {
            return Optional.of(option + " " + offset + " is beyond the end of the log. " + Period.covered(cluster));
        }
        if (offset > 0 && cluster.main().filter(main -> offset < main.held().startOffset()).isPresent()) {
            return Optional.of(option + " " + offset + " is before the start of the log. " + Period.covered(cluster));
        }
        return Optional.empty();
    }

    /** For a bare number that may have been copied from a report, where it was the offset of a record. */
    public static Optional<String> leavesOut(Moment moment, CaptureHistory cluster) {
        return moment.in(cluster) instanceof Moment.Offset at && at.offset() < Moment.end(cluster)
            ? Optional.of("High watermark " + at.offset() + " is just before the record at offset " + at.offset()
                + "; --at offset=" + at.offset() + " includes it.") : Optional.empty();
    }
}
