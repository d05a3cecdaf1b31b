package kraftaudit.gui.explore;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.rules.Control;
import kraftaudit.audit.verdict.compliance.CheckedMoment;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.replay.quorum.witness.RiskyMoment;

/** Something that the files do not show about the period of a verdict. A file can close it, and some need only a statement. */
public sealed interface Gap {
    /** Both bounds are in milliseconds since 1970, or negative if they are unknown. */
    long from();

    long until();

    /** No copy has the records of this time. */
    record Uncopied(long from, long until) implements Gap {
    }

    /**
     * An election or a blackout without a witness.
     *
     * @param moments those with the same id. After a restore, there can be two
     */
    record Unwitnessed(List<CheckedMoment> moments) implements Gap {
        /** For {@code --accept}. */
        public String id() {
            return moments.getFirst().moment().id();
        }

        public String name() {
            return moments.stream().map(CheckedMoment::name).collect(Collectors.joining(", and "));
        }

        /** What a statement about it says. */
        public String claim() {
            return moments.getFirst().control() == Control.ONE_HISTORY ? "nothing was restored" : "no voter change was lost";
        }

        public Optional<String> statement() {
            return moments.getFirst().statement();
        }

        @Override
        public long from() {
            RiskyMoment first = moments.getFirst().moment();
            return first instanceof RiskyMoment.Blackout ? first.handover().lastRecord() : until();
        }

        @Override
        public long until() {
            return moments.getFirst().moment().handover().began();
        }
    }

    /** In the order of time. */
    static List<Gap> of(PeriodVerdict verdict) {
        Stream<Gap> uncopied = verdict.history().map(QuorumTable::coverage).stream().flatMap(coverage ->
            coverage.missing().stream().map(row -> new Uncopied(row.from(), coverage.inclusive(row.until()))));
        Stream<Gap> unwitnessed = verdict.decision().moments().stream().filter(one -> one.moment().witness().isEmpty())
            .collect(Collectors.groupingBy(one -> one.moment().id(), LinkedHashMap::new, Collectors.toList())).values().stream()
            .map(Unwitnessed::new);
        return Stream.concat(uncopied, unwitnessed).sorted(Comparator.comparingLong(Gap::from)).toList();
    }
}
