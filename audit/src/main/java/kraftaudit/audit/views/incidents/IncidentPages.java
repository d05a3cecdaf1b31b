package kraftaudit.audit.views.incidents;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.audit.facts.account.Tells;
import kraftaudit.audit.facts.history.CommonClock;
import kraftaudit.audit.facts.history.Discard;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.facts.words.DiscardWords;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.facts.words.LateWords;
import kraftaudit.audit.facts.words.StallWords;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.account.nodes.TimeIndex;
import kraftaudit.replay.health.Incident;

/**
 * The incidents as people read them: the breaks and splits of the history, then a page for each incident of the account, and
 * then the entries of the metadata log's own list that no page tells, such as a stuck reassignment. Tables have a row for every
 * entry.
 */
public final class IncidentPages {
    private final ChosenIncidents chosen;
    private final ChosenIncidents.WorstFirst own;
    private final Map<Object, IncidentAccount> pageOf = new IdentityHashMap<>();
    private final Map<Object, Integer> numbers = new IdentityHashMap<>();
    private final Map<Object, Integer> ranks = new IdentityHashMap<>();
    private final Set<Object> firstRows = Collections.newSetFromMap(new IdentityHashMap<>());
    private final TimeIndex<IncidentAccount> pagesByTime = new TimeIndex<>();
    private final ChosenIncidents.WorstFirst untold;

    public IncidentPages(ChosenIncidents chosen) {
        this.chosen = chosen;
        own = chosen.worstFirst();
        own.breaks().forEach(this::number);
        splits().forEach(this::number);
        List<Discard> discards = chosen.discards();
        for (IncidentAccount account : chosen.accounts()) {
            Told page = new Told(account);
            pagesByTime.add(account, account.time());
            List<Object> rows = Stream.of(page.incidents(chosen).stream().filter(one -> !chosen.isToldAsBreak(one)),
                own.stalls().stream().filter(page::tells), own.late().stream().filter(page::tells),
                chosen.unrecordedByTime().near(account.time()).filter(page::tells), discards.stream().filter(page::tells))
                .<Object>flatMap(entries -> entries).filter(entry -> !pageOf.containsKey(entry)).toList();
            add(account, rows.isEmpty() ? List.of(account) : rows);
        }
        Stream.concat(unnumbered(own.worse()).stream(), unnumbered(own.lesser()).stream()).forEach(this::addIfSpread);
        untold = new ChosenIncidents.WorstFirst(own.breaks(), unnumbered(own.worse()), rest(own.stalls()), rest(own.late()),
            unnumbered(own.lesser()));
        Stream.of(untold.worse(), untold.stalls(), untold.late(), untold.lesser()).flatMap(List::stream).forEach(this::number);
        Stream.of(chosen.incidents(), chosen.unrecorded(), chosen.stalls(), discards).flatMap(List::stream).forEach(this::rank);
    }

    private void add(IncidentAccount page, List<Object> rows) {
        int number = numbers.size() + 1;
        numbers.put(page, number);
        firstRows.add(rows.getFirst());
        for (Object row : rows) {
            pageOf.put(row, page);
            rank(row);
        }
    }

    /** The records can join outages that the account tells apart. Their entry then belongs to the first of those pages. */
    private void addIfSpread(Incident incident) {
        Tells.together(pagesByTime.near(Tells.during(incident)).toList(), incident).ifPresent(page -> {
            pageOf.put(incident, page);
            rank(incident);
        });
    }

    private void number(Object entry) {
        numbers.putIfAbsent(entry, numbers.size() + 1);
        rank(entry);
    }

    private void rank(Object entry) {
        ranks.putIfAbsent(entry, ranks.size() + 1);
    }

    private <T> List<T> rest(List<T> entries) {
        return entries.stream().filter(entry -> !pageOf.containsKey(entry)).toList();
    }

    private List<Incident> unnumbered(List<Incident> incidents) {
        return rest(incidents).stream().filter(incident -> !numbers.containsKey(incident)).toList();
    }

    /** The entries of the metadata log's list that have a number of their own, the worst first. */
    public List<Incident> withoutPage() {
        return Stream.of(splits(), untold.worse(), untold.lesser()).flatMap(List::stream).toList();
    }

    /** Like a break, a split is worse than any outage. */
    List<Incident> splits() {
        return chosen.incidents().stream().filter(incident -> incident.type() == Incident.Type.SPLIT).toList();
    }

    /** How many have a number. */
    public int count() {
        return numbers.size();
    }

    /** The number in the text of a page or an entry, or of the page that tells it; empty for routine. */
    public OptionalInt numberOf(Object entry) {
        Integer number = numbers.get(pageOf.containsKey(entry) ? pageOf.get(entry) : entry);
        return number == null ? OptionalInt.empty() : OptionalInt.of(number);
    }

    /** The place of an entry's row in a table. */
    int rankOf(Object entry) {
        return ranks.get(entry);
    }

    Optional<IncidentAccount> pageOf(Object entry) {
        return Optional.ofNullable(pageOf.get(entry));
    }

    /** The faults that are in no incident of the metadata log, and one for each page that tells no entry, by their entries. */
    List<Map.Entry<Object, Unrecorded>> unrecordedRows() {
        Stream<Map.Entry<Object, Unrecorded>> ofPages = chosen.accounts().stream().filter(pageOf::containsKey)
            .map(page -> Map.entry(page, Unrecorded.of(page, chosen.analysis())));
        return Stream.concat(chosen.unrecorded().stream().map(fault -> Map.<Object, Unrecorded>entry(fault, fault)), ofPages)
            .sorted(Comparator.comparingInt(row -> rankOf(row.getKey()))).toList();
    }

    /** The messages that are known to be lost in a page's incident count once, in its first row. */
    long messagesLost(Object entry) {
        return !firstRows.contains(entry) ? 0 : pageOf.get(entry).losses().stream()
            .filter(loss -> loss.isCertain() && !loss.partitions().isEmpty()).mapToLong(loss -> loss.count().orElse(0)).sum();
    }

    /** The breaks, and the entries other than splits that have a number of their own. */
    ChosenIncidents.WorstFirst untold() {
        return untold;
    }

    /** The faults that no page and no entry tells. */
    List<Unrecorded> unrecorded() {
        List<Unrecorded> inLate = untold.late().stream().flatMap(spell -> chosen.faultsIn(spell).stream()).toList();
        return rest(chosen.unrecorded()).stream().filter(fault -> !inLate.contains(fault)).toList();
    }

    List<Discard> discards() {
        return rest(chosen.discardsByThemselves());
    }

    /** A sentence for all that has no page. */
    public List<String> others() {
        return Stream.of(untold.breaks().stream().map(BreakWords::sentence), withoutPage().stream().map(this::dated),
            otherEvents().stream()).flatMap(sentences -> sentences).toList();
    }

    private String dated(Incident incident) {
        return IncidentWords.sentence(IncidentWords.summary(incident)) + " It began at "
            + (incident.beganEarlier() ? "or before " : "")
            + Times.second(CommonClock.at(chosen.analysis(), incident.began()).of(incident)) + ".";
    }

    /** A sentence for each of the others, apart from the breaks and those {@link #withoutPage}. */
    List<String> otherEvents() {
        List<String> all = new ArrayList<>();
        untold.stalls().forEach(stall -> all.add(StallWords.outage(stall)));
        untold.late().forEach(spell -> all.add(LateWords.outage(spell)));
        unrecorded().forEach(fault -> all.add(IncidentWords.sentence(fault.clause())));
        discards().forEach(lost -> all.add(IncidentWords.sentence(DiscardWords.clause(lost))));
        return all;
    }
}
