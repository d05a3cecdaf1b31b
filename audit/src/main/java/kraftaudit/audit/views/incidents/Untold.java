package kraftaudit.audit.views.incidents;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import kraftaudit.audit.facts.history.Discard;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.facts.words.DiscardWords;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.facts.words.LateWords;
import kraftaudit.audit.facts.words.StallWords;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.account.facts.IncidentAccount;

/** The entries of the metadata log's own list that no page of the account tells, such as a restore or a stuck reassignment. */
record Untold(ChosenIncidents.WorstFirst numbered, List<Unrecorded> unrecorded, List<Discard> discards) {
    static Untold of(ChosenIncidents chosen, List<IncidentAccount> accounts) {
        List<Told> pages = accounts.stream().map(Told::new).toList();
        ChosenIncidents.WorstFirst all = chosen.worstFirst();
        List<Unrecorded> inLate = chosen.late().stream().flatMap(spell -> chosen.faultsIn(spell).stream()).toList();
        return new Untold(new ChosenIncidents.WorstFirst(all.breaks(), rest(all.worse(), pages, Told::tells),
            rest(all.stalls(), pages, Told::tells), rest(all.late(), pages, Told::tells), rest(all.lesser(), pages, Told::tells)),
            rest(chosen.unrecorded().stream().filter(fault -> !inLate.contains(fault)).toList(), pages, Told::tells),
            rest(chosen.discardsByThemselves(), pages, Told::tells));
    }

    private static <T> List<T> rest(List<T> entries, List<Told> pages, BiPredicate<Told, T> tells) {
        return entries.stream().filter(entry -> pages.stream().noneMatch(page -> tells.test(page, entry))).toList();
    }

    List<String> sentences() {
        List<String> all = new ArrayList<>();
        numbered.breaks().forEach(event -> all.add(BreakWords.sentence(event)));
        Stream.concat(numbered.worse().stream(), numbered.lesser().stream()).forEach(incident -> all.add(
            IncidentWords.sentence(IncidentWords.summary(incident)) + " It began at " + Times.second(incident.began()) + "."));
        numbered.stalls().forEach(stall -> all.add(StallWords.outage(stall)));
        numbered.late().forEach(spell -> all.add(LateWords.outage(spell)));
        unrecorded.forEach(fault -> all.add(IncidentWords.sentence(fault.clause())));
        discards.forEach(lost -> all.add(IncidentWords.sentence(DiscardWords.clause(lost))));
        return all;
    }
}
