package kraftaudit.audit.verdict.compliance;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.answers.Compliance.Result;
import kraftaudit.audit.rules.Control;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.replay.lineage.Break;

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

    /** With one more ruling, which comes first. */
    Rulings with(Control control, Ruling first) {
        Map<Control, List<Ruling>> more = new EnumMap<>(byControl);
        more.put(control, Stream.concat(Stream.of(first), byControl.get(control).stream()).toList());
        return new Rulings(period, more, outside);
    }

    /** Those of successive generations. Only the last one is at the end of the period. */
    static Rulings joined(List<Rulings> parts, List<Break> breaks) {
        Map<Control, List<Ruling>> all = new EnumMap<>(Control.class);
        for (Rulings part : parts) {
            all.remove(Control.EXPECTED_VOTERS);
            UnaryOperator<Ruling> adapt = part == parts.getLast() ? ruling -> ruling : MissingEvidence::beforeBreak;
            part.byControl.forEach((control, own) -> all.computeIfAbsent(control, first -> new ArrayList<>())
                .addAll(own.stream().map(adapt).toList()));
        }
        Set<Judgement> inside = all.values().stream().flatMap(List::stream).map(Ruling::judgement).collect(Collectors.toSet());
        return new Rulings(QuorumTable.joined(parts.stream().map(Rulings::period).toList(), breaks), all,
            parts.stream().flatMap(part -> part.outside.stream())
                .filter(ruling -> parts.size() == 1 || !inside.contains(ruling.judgement())).toList());
    }
}
