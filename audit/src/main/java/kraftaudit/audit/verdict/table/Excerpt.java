package kraftaudit.audit.verdict.table;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import kraftaudit.audit.facts.voters.Standing;
import kraftaudit.audit.print.Names;

/** The lines of the central table to show where there is room for only a few, and the others. Both keep their order. */
public record Excerpt(List<QuorumLine> shown, List<QuorumLine> leftOut) {
    /** Why a line is shown, the best reason first. Among equals, the later line wins. */
    private enum Reason { LAST_VOTERS, TROUBLE, UNDECIDED, RECENT }

    public static Excerpt of(List<QuorumLine> lines, int room) {
        int lastVoters = IntStream.range(0, lines.size()).filter(i -> hasVotersOfMainBranch(lines.get(i))).max().orElse(-1);
        List<Integer> ranked = IntStream.range(0, lines.size()).boxed()
            .sorted(Comparator.comparing((Integer i) -> i == lastVoters ? Reason.LAST_VOTERS : reason(lines.get(i)))
                .thenComparing(Comparator.reverseOrder())).toList();
        return new Excerpt(ranked.stream().limit(room).sorted().map(lines::get).toList(),
            ranked.stream().skip(room).sorted().map(lines::get).toList());
    }

    private static boolean hasVotersOfMainBranch(QuorumLine line) {
        return line.standing() != Standing.UNDECIDED
            && line.row().flatMap(QuorumRow::facts).filter(facts -> facts.voters().branch().isMain()).isPresent();
    }

    private static Reason reason(QuorumLine line) {
        if (line.isTrouble()) {
            return Reason.TROUBLE;
        }
        return line.standing() == Standing.UNDECIDED ? Reason.UNDECIDED : Reason.RECENT;
    }

    /** A sentence about what is left out; empty if nothing is. */
    public Optional<String> omission() {
        if (leftOut.isEmpty()) {
            return Optional.empty();
        }
        long trouble = leftOut.stream().filter(QuorumLine::isTrouble).count();
        String others = trouble == 0 ? "None of the others shows"
            : Names.number(trouble) + " of the others also " + (trouble == 1 ? "shows" : "show");
        return Optional.of("These are " + shown.size() + " of " + Names.number(shown.size() + leftOut.size()) + " rows. " + others
            + " a lost change or a failed check.");
    }
}
