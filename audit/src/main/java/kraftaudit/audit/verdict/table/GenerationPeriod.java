package kraftaudit.audit.verdict.table;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.facts.period.Period;

/** One generation's share of a period, for the views that list what happened. */
public record GenerationPeriod(Analysis generation, Period period) {
    /** @param period in the present generation. One that is given by offsets means those offsets in every generation */
    public static List<GenerationPeriod> of(Analysis present, Period period) throws IOException {
        if (present.lineage().parts().size() == 1) {
            return List.of(new GenerationPeriod(present, period));
        }
        long end = period.to() >= Moment.end(present.cluster()) ? Long.MAX_VALUE : period.to();
        Optional<Moment> since = period.timeFrom().stream().filter(time -> time > 0).mapToObj(PeriodParts::moment).findFirst();
        Optional<Moment> until = period.timeTo().stream().filter(time -> time < Long.MAX_VALUE)
            .mapToObj(time -> PeriodParts.moment(time - 1)).findFirst();
        List<GenerationPeriod> shares = new ArrayList<>();
        for (PeriodParts.Part part : PeriodParts.of(present, since, until).parts()) {
            Period own = Period.between(part.since(), part.until(), part.generation().cluster());
            if (period.timeFrom().isEmpty()) {
                own = new Period(Math.max(own.from(), period.from()), Math.min(own.to(), end), own.timeFrom(), own.timeTo());
            }
            if (period.timeFrom().isPresent() || !own.isEmpty()) {
                shares.add(new GenerationPeriod(part.generation(), own));
            }
        }
        return shares.isEmpty() ? List.of(new GenerationPeriod(present, period)) : shares;
    }

    /** Sentences on which of these records were lost later, and on lost records that no copy has. */
    public List<String> notes() throws IOException {
        return generation.lineage().breaks().isEmpty() ? List.of()
            : BreakWords.notes(generation, period.interval(generation.cluster()));
    }
}
