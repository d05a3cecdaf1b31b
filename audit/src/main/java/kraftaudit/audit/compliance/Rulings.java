package kraftaudit.audit.compliance;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kraftaudit.audit.answers.Compliance.Result;
import kraftaudit.audit.meaning.Control;
import kraftaudit.audit.quorum.QuorumTable;

/**
 * Everything that decides one period.
 *
 * @param outside the objections that do not reach into it
 */
record Rulings(QuorumTable period, Map<Control, List<Ruling>> byControl, List<Ruling> outside) {
    private static final List<Result> WORST_FIRST = List.of(Result.FAIL, Result.INCOMPLETE, Result.PASS, Result.NOT_APPLICABLE);

    Result result(Control control) {
        return byControl.get(control).stream().map(ruling -> ruling.judgement().result())
            .min(Comparator.comparingInt(WORST_FIRST::indexOf)).orElseThrow();
    }

    /** The judgements that give a control its result. */
    List<Judgement> deciding(Control control) {
        Result result = result(control);
        return byControl.get(control).stream().map(Ruling::judgement).filter(one -> one.result() == result).toList();
    }

    Result verdict() {
        return Result.verdictOf(byControl.keySet().stream().map(this::result).toList());
    }

    List<Ruling> preventingPass() {
        return byControl.values().stream().flatMap(List::stream).filter(ruling -> ruling.judgement().preventsPass()).toList();
    }

    Rulings withOutside(List<Ruling> more) {
        return new Rulings(period, byControl, Stream.concat(more.stream(), outside.stream()).toList());
    }
}
