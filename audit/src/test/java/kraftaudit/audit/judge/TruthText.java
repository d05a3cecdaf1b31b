package kraftaudit.audit.judge;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The truth of a history, as one chronology. */
final class TruthText {
    private record Line(When from, String text) {}

    private TruthText() {
    }

    static List<String> of(Truth truth) {
        List<Line> lines = new ArrayList<>(List.of(line(truth.observed(), "clients write"), line(truth.copied(), "copied")));
        truth.faults().forEach(fault -> lines.add(line(fault, fault.kind() + " " + fault.node()
            + (fault.peers().isEmpty() ? "" : " peers " + fault.peers()))));
        truth.processes().forEach(life -> lines.add(line(life.starting(), "node " + life.node() + " starts " + life.release())));
        truth.voterChanges().forEach(change -> lines.add(line(change.asked(),
            (change.adds() ? "add" : "remove") + " voter " + change.voter() + ", error " + change.answer())));
        truth.terms().forEach(term -> lines.add(line(term.seen(),
            "leader " + term.leader() + " in epoch " + term.epoch() + ", voters " + term.voters())));
        truth.stalls().forEach(stall -> lines.add(line(stall, "no commits")));
        truth.lateCommits().forEach(late -> lines.add(line(late, "late commits")));
        truth.noneToSpare().forEach(stretch -> lines.add(line(stretch, "no voter to spare")));
        truth.writes().forEach(writes -> lines.add(line(writes, writes.partition() + " " + writes.answer()
            + (writes.broker() == null ? "" : " by " + writes.broker()) + (writes.leaderless() ? ", leaderless" : ""))));
        truth.losses().stream().filter(loss -> loss.count() > 0 || !loss.unacknowledged().isEmpty())
            .forEach(loss -> lines.add(line(loss.written(), loss.partition() + ": " + LossJudge.words(loss))));
        List<String> text = new ArrayList<>(List.of(truth.story()));
        truth.partitions().forEach(partition -> text.add("  " + partition));
        lines.stream().sorted(Comparator.comparingLong(line -> line.from().first())).forEach(line -> text.add(line.text()));
        return text;
    }

    private static Line line(Lasting state, String what) {
        return new Line(state.from(), "  %-70s %s".formatted(Clock.of(state), what));
    }

    private static Line line(When time, String what) {
        return new Line(time, "  %-70s %s".formatted("     " + Clock.of(time), what));
    }
}
