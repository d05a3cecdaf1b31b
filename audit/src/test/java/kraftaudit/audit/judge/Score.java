package kraftaudit.audit.judge;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import kraftaudit.audit.judge.Account.Cause;
import kraftaudit.audit.judge.Account.LossFact;
import kraftaudit.audit.judge.Played.Trouble;
import kraftaudit.audit.judge.Ruling.Outcome;
import kraftaudit.audit.judge.Truth.Loss;
import kraftaudit.audit.judge.Truth.Stretch;

/** How well one account of a history matches its truth. */
record Score(String history, Played played, Account account) {
    /**
     * A time in which a partition took no writes.
     *
     * @param coveredMs lie within the outer bounds of a reported outage
     * @param certainMs lie between the latest start and the earliest end of one
     * @param errorsMs for its start and its end, how far the worse bound is from the truth. Empty if nothing was reported
     */
    record Outage(String words, long lengthMs, long coveredMs, long certainMs, List<Long> errorsMs) {}

    /** @param isExact whether the account is certain of the loss, or names only the played state of the cause */
    record Naming(String words, boolean isNamed, boolean isExact) {}

    List<Ruling> rulings(Outcome outcome) {
        return new FactJudge(played, account).rulings().stream().filter(ruling -> ruling.outcome() == outcome).toList();
    }

    /** Those of the faults that outlast a session. */
    List<Outage> outages() {
        return partitions().flatMap(partition -> played.outages(partition).stream().filter(played::isInLongFault)
            .filter(real -> seen(real.inner()).length() > Played.NOTICEABLE_MS).map(real -> outageOf(partition, real))).toList();
    }

    private Outage outageOf(String partition, Stretch real) {
        When failed = seen(real.inner());
        List<Stretch> told = Lasting.joined(account.about(partition)).stream().filter(one -> one.outer().meets(failed)).toList();
        List<Stretch> certain = Lasting.joined(account.about(partition).stream().filter(Account.PartitionFact::certain).toList());
        return new Outage(partition + " " + Clock.of(real) + ", reported " + Clock.of(told), failed.length(),
            overlap(told, Lasting::outer, failed), overlap(certain, Lasting::inner, failed), told.isEmpty() ? List.of()
                : List.of(error(told.getFirst().from(), real.from()), error(told.getLast().end(), real.end())));
    }

    private static long overlap(List<Stretch> stretches, Function<Lasting, When> part, When time) {
        return stretches.stream().mapToLong(stretch -> Math.max(0, part.apply(stretch).within(time).length())).sum();
    }

    private long error(When told, When real) {
        return Math.max(0, Math.max(clamped(real.first()) - clamped(told.first()), clamped(told.last()) - clamped(real.last())));
    }

    private long clamped(long time) {
        return Math.clamp(time, played.window().first(), played.window().last());
    }

    private When seen(When time) {
        return time.within(played.window());
    }

    private Stream<String> partitions() {
        return played.truth().partitions().stream().map(Truth.Partition::name);
    }

    /** The time in which a partition worked, but lies within the outer bounds of a reported outage. */
    long excessMs() {
        return partitions().mapToLong(partition -> {
            List<Stretch> real = Lasting.joined(played.truth().writes().stream()
                .filter(writes -> writes.partition().equals(partition)).toList());
            return Lasting.joined(account.about(partition)).stream().map(told -> seen(told.outer()))
                .mapToLong(told -> Math.max(0, told.length()) - overlap(real, Lasting::outer, told)).sum();
        }).sum();
    }

    /** The partitions that lost acknowledged messages. */
    List<Naming> losses() {
        return partitions().filter(this::hasLost).map(partition -> {
            List<LossFact> facts = account.losses().stream().filter(fact -> partition.equals(fact.partition())).toList();
            return new Naming(partition + ": " + lossesOf(partition).map(LossJudge::words).toList(), !facts.isEmpty(),
                facts.stream().anyMatch(LossFact::certain));
        }).toList();
    }

    /** How many partitions are named, although they lost no acknowledged message. */
    long needlessLosses() {
        return partitions().filter(partition -> played.truth().losses().stream()
                .noneMatch(loss -> loss.partition().equals(partition) && loss.count() > 0))
            .filter(partition -> account.losses().stream().anyMatch(fact -> partition.equals(fact.partition()))).count();
    }

    long handoverLosses() {
        return played.truth().losses().stream().filter(played::isOfHandover).count();
    }

    private boolean hasLost(String partition) {
        return lossesOf(partition).findAny().isPresent();
    }

    private Stream<Loss> lossesOf(String partition) {
        return played.losses().stream().filter(loss -> loss.partition().equals(partition));
    }

    List<Naming> causes() {
        return played.troubles().stream().map(this::namingOf).toList();
    }

    private Naming namingOf(Trouble trouble) {
        List<Cause> right = account.incidents().stream().filter(incident -> incident.outer().meets(trouble.outer()))
            .flatMap(incident -> Stream.ofNullable(incident.cause())).filter(cause -> names(cause, trouble)).toList();
        return new Naming("trouble " + Clock.of(trouble) + " after "
            + trouble.causes().stream().map(spell -> spell.kind() + " " + spell.node()).toList(), !right.isEmpty(),
            right.stream().anyMatch(cause -> cause.states().size() <= cause.nodes().size()));
    }

    /** A node without a state names only the removal of that voter. */
    private static boolean names(Cause cause, Trouble trouble) {
        return !cause.nodes().isEmpty() && FactJudge.wronglyBlamed(cause, trouble.causes()).findAny().isEmpty()
            && (!cause.states().isEmpty() || trouble.causes().stream()
                .anyMatch(spell -> spell.states().isEmpty() && cause.nodes().contains(spell.node())));
    }

    List<String> alarms() {
        return !played.truth().healthy() ? List.of() : Stream.concat(
            account.incidents().stream().map(incident -> "incident " + Clock.of(incident) + ", " + incident.cause()),
            // A healthy roll does lose the last writes with acks=1, and the account calls that routine.
            account.losses().stream().filter(fact -> !"HANDED_OVER".equals(fact.kind())).map(LossFact::toString)).toList();
    }

    /** The widths of the starts and ends of these facts. An open bound counts up to the edge of the observed time. */
    List<Long> widthsMs(Function<Account, Collection<? extends Lasting>> facts) {
        List<Long> widths = new ArrayList<>();
        for (Lasting fact : facts.apply(account)) {
            Stream.concat(Stream.of(fact.from()), Stream.ofNullable(fact.until())).filter(played.window()::meets)
                .forEach(bound -> widths.add(seen(bound).length()));
        }
        return widths;
    }
}
