package kraftaudit.audit.verdict.compliance;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.answers.Compliance.Result;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.facts.Advice;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Passage;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.facts.words.StallWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.audit.rules.Control;
import kraftaudit.audit.rules.catalogue.UndoneChanges;
import kraftaudit.audit.verdict.table.AskedPeriod;
import kraftaudit.audit.verdict.table.CoverageSentences;
import kraftaudit.audit.verdict.table.Extent;
import kraftaudit.audit.verdict.table.HistoryCoverage;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.identity.QuorumState;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.lineage.Break;

/** Folds the rulings of a period into one reason for each control, and one for the verdict. */
record VerdictWords(Rulings rulings, Map<Control, PeriodControl> controls, List<CheckedMoment> moments) {
    private static final int MOST_LISTED = 5;

    ClusterVerdict verdict(QuorumTable whole, ComplianceRequest request, List<NextStep> periods) {
        QuorumTable period = rulings.period();
        HistoryCoverage coverage = period.coverage();
        Map<Control, Judgement> folded = new EnumMap<>(Control.class);
        for (Control control : rulings.byControl().keySet()) {
            folded.put(control, fold(control));
        }
        List<String> statements = controls.keySet().stream().flatMap(this::statements).toList();
        Passage summary = summary(statements.size()).then(datesTakenAsOffsets(request, period.cluster().cluster()));
        List<NextStep> steps = steps();
        List<Passage> notes = notes(coverage, false);
        Compliance compliance = new Compliance(period.cluster().clusterId(), summary.text(), time(coverage.from()),
            time(coverage.until()), coverage.percent(), Decision.inWords(folded), notes.stream().map(Passage::text).toList(),
            Stream.concat(steps.stream(), periods.stream()).map(NextStep::text).toList());
        Decision decision = new Decision(compliance, summary, CoverageSentences.period(coverage),
            Collections.unmodifiableMap(folded), statements, stated(), moments, steps, periods, notes,
            notes(coverage, true).stream().map(Passage::text).toList());
        return new ClusterVerdict(decision, period, request, Stream.concat(
            LostChanges.of(whole).map(lost -> new Acceptable(LostChanges.id(lost), lost.timestamp().orElse(-1))),
            Witnesses.unwitnessed(whole).map(moment -> new Acceptable(moment.id(), moment.handover().began()))).toList(), false);
    }

    private Passage summary(int statements) {
        QuorumTable period = rulings.period();
        if (rulings.verdict() != Result.PASS) {
            return Passage.of(reason(period.coverage()));
        }
        Passage passed = Passage.of(passed(period.coverage(), statements));
        return (hasLostQuorum(period) ? passed.then(Advice.SeeAudit.WHY_NO_LEADER) : passed)
            .then(UnfinishedChange.of(period).filter(UnfinishedChange::hadStalled).map(UnfinishedChange::sentence).orElse(""));
    }

    private Stream<String> statements(Control control) {
        return Stream.concat(controls.get(control).statements(rulings.period()).stream(),
            WitnessWords.statements(moments.stream().filter(moment -> moment.control() == control)));
    }

    /** Who the voters were decides what a majority is, and whether they are the expected ones. */
    private Set<Control> stated() {
        Set<Control> stated = controls.keySet().stream().filter(control -> statements(control).findAny().isPresent())
            .collect(Collectors.toSet());
        return stated.contains(Control.VOTERS_KNOWN)
            ? Stream.concat(stated.stream(), Stream.of(Control.ONE_HISTORY, Control.EXPECTED_VOTERS)).collect(Collectors.toSet())
            : stated;
    }

    private static String datesTakenAsOffsets(ComplianceRequest request, CaptureHistory cluster) {
        List<String> numbers = Stream.of(request.since(), request.until()).flatMap(Optional::stream)
            .filter(Moment.OffsetOrTime.class::isInstance).map(Moment.OffsetOrTime.class::cast)
            .filter(both -> both.in(cluster) instanceof Moment.Offset).map(both -> Long.toString(both.offset())).distinct()
            .toList();
        return numbers.isEmpty() ? "" : "This verdict is about offsets, although " + English.and(numbers)
            + Names.verb(numbers.size(), "looks like a date", "look like dates") + ". Write a date with hyphens.";
    }

    /** The full answer takes a walk over the whole log, so it is only asked for if the last election has no winner. */
    private static boolean hasLostQuorum(QuorumTable period) {
        Analysis analysis = period.cluster().analysis();
        Optional<QuorumState> latest = QuorumSigns.states(analysis).values().stream().max(
            Comparator.comparingInt(QuorumState::leaderEpoch).thenComparing(state -> state.leaderId().isPresent()));
        return period.period().until().isEmpty() && latest.filter(state -> state.leaderId().isEmpty()).isPresent()
            && Members.of(analysis).hasLostQuorum();
    }

    private static Optional<Instant> time(long timestamp) {
        return Times.isTime(timestamp) ? Optional.of(Instant.ofEpochMilli(timestamp)) : Optional.empty();
    }

    private Judgement fold(Control control) {
        List<Judgement> deciding = rulings.deciding(control);
        Judgement first = deciding.getFirst();
        PeriodControl own = controls.get(control);
        if (own == null) {
            return first;
        }
        List<String> reasons = deciding.stream().map(Judgement::details).distinct().toList();
        Passage details = switch (first.result()) {
            case PASS -> Passage.of(own.passed(rulings.period()) + scope(control));
            case NOT_APPLICABLE -> deciding.getLast().reason();
            case FAIL, INCOMPLETE -> Passage.of(reasons(reasons));
        };
        List<Source> sources = Source.merged(deciding.stream().flatMap(one -> one.sources().isEmpty() && one.preventsPass()
            && reasons.size() > 1 ? Stream.of(Source.of(one.details())) : one.sources().stream()));
        return new Judgement(first.result(), details.then(statements(control).collect(Collectors.joining(" "))), sources,
            first.next());
    }

    /** These two controls are about the files, and so can pass for a period that the files do not cover. */
    private String scope(Control control) {
        HistoryCoverage coverage = rulings.period().coverage();
        if (coverage.isComplete() || control != Control.CLUSTER_ID_SAME && control != Control.FILES_INTACT) {
            return "";
        }
        return " This is only about the copies, which cover " + CoverageSentences.share(coverage) + " of the period.";
    }

    private static String reasons(List<String> all) {
        if (all.size() <= 2) {
            return String.join(" ", all);
        }
        return all.getFirst() + " The evidence lists " + Names.count(all.size() - 1, "more reason") + ".";
    }

    private static List<String> limited(List<String> all, int most) {
        return all.size() <= most + 1 ? all
            : Stream.concat(all.stream().limit(most), Stream.of("and " + Names.number(all.size() - most) + " more")).toList();
    }

    private static String passed(HistoryCoverage coverage, int statements) {
        String covered = ". The copies cover " + CoverageSentences.share(coverage) + " of the period, and Kafka's rules "
            + "exclude a change in the rest.";
        if (coverage.isComplete()) {
            covered = coverage.period().equals(AskedPeriod.UNBOUNDED)
                ? " for the time that the copies hold" + Times.ifKnown(", which begins at ", coverage.from()) + "."
                : ", and the copies cover the whole period.";
        }
        Optional<String> part = CoverageSentences.judgedPart(coverage);
        if (part.isPresent()) {
            covered = ", but only for " + part.get() + (coverage.isComplete() ? "." : covered);
        }
        return "Every control that applies passed" + covered
            + (statements == 0 ? "" : " This relies on " + Names.count(statements, "statement") + " by the operator.");
    }

    private String reason(HistoryCoverage coverage) {
        Result verdict = rulings.verdict();
        List<Control> deciding = rulings.byControl().keySet().stream().filter(one -> rulings.result(one) == verdict).toList();
        String first = rulings.preventingPass().stream().filter(ruling -> ruling.judgement().result() == verdict)
            .min(Comparator.comparing(Ruling::lacksOnlyWitness)).orElseThrow().judgement().details();
        if (verdict == Result.FAIL) {
            return first + (deciding.size() > 1 ? " In all, " + deciding.size() + " controls failed." : "");
        }
        if (coverage.isComplete() || coverage.examined().isEmpty()) {
            return first;
        }
        boolean restPassed = rulings.preventingPass().stream()
            .noneMatch(ruling -> coverage.examined().stream().map(Extent::of).anyMatch(ruling.extent()::overlaps));
        return first + " The copies cover " + CoverageSentences.share(coverage) + " of the period, and "
            + (restPassed ? "that part passed." : "no control failed in that part.");
    }

    /** The first step of every control, then a few of the others, and always those that are options. */
    private List<NextStep> steps() {
        List<List<Judgement>> byControl = rulings.byControl().keySet().stream().sorted(Comparator.comparing(rulings::result))
            .map(rulings::deciding).toList();
        List<NextStep> all = byControl.stream().flatMap(List::stream).flatMap(one -> one.next().stream()).distinct().toList();
        List<NextStep> first = byControl.stream().flatMap(own -> own.getFirst().next().stream()).toList();
        return all.stream().filter(step -> first.contains(step) || !step.options().isEmpty() || all.indexOf(step) < MOST_LISTED)
            .toList();
    }

    /** What each restore or wipe of the period took back. */
    private List<String> undone(boolean briefly) {
        Analysis analysis = rulings.period().cluster().analysis();
        List<String> notes = new ArrayList<>();
        for (Break event : rulings.period().breaks()) {
            List<String> loss = event.kind().isSuccession() ? UndoneChanges.sentences(event, analysis) : List.of();
            if (!loss.isEmpty()) {
                Optional<String> summary = briefly ? UndoneChanges.summary(event, analysis) : Optional.empty();
                notes.add("About " + BreakWords.name(event) + ": "
                    + summary.map(counts -> counts + " The history of the quorum names them.").orElse(String.join(" ", loss)));
            }
        }
        return notes;
    }

    private List<Passage> notes(HistoryCoverage coverage, boolean briefly) {
        List<String> notes = new ArrayList<>();
        CoverageSentences.leftOut(coverage).ifPresent(notes::add);
        notes.addAll(limited(rulings.outside().stream().map(Ruling::judgement).sorted(Comparator.comparing(Judgement::result))
            .map(judgement -> "Outside the period: " + judgement.details()).distinct().toList(), MOST_LISTED));
        notes.addAll(limited(rulings.period().stalls().stream().map(StallWords::period).toList(), MOST_LISTED));
        notes.addAll(limited(undone(briefly), MOST_LISTED));
        List<Passage> all = new ArrayList<>(notes.stream().map(Passage::of).toList());
        CaptureHistory cluster = rulings.period().cluster().cluster();
        QuorumSigns.withOtherDisk(rulings.period().cluster().analysis()).forEach(node -> all.add(Passage.of("The newest copy of "
            + "controller " + node + " has a disk with which it cannot vote.").then(Advice.SeeAudit.SAFE_STEPS)));
        boolean asksForDynamic = cluster.events(Event.FeatureLevel.class)
            .anyMatch(feature -> feature.name().equals("kraft.version") && feature.level() > 0);
        if (asksForDynamic && QuorumSigns.isStatic(cluster)) {
            all.add(Passage.of("The quorum is still static. An upgrade wrote kraft.version 1 as a feature level, which Kafka "
                + "ignores."));
        }
        return all;
    }
}
