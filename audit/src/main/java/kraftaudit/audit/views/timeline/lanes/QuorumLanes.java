package kraftaudit.audit.views.timeline.lanes;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.words.StallWords;
import kraftaudit.audit.views.timeline.Clocks;
import kraftaudit.audit.views.timeline.Fact;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.LogChart;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.proof.Evidence;
import kraftaudit.replay.proof.Proof;
import kraftaudit.replay.quorum.watermark.ChangeVerdicts;
import kraftaudit.replay.quorum.watermark.Leader;
import kraftaudit.replay.quorum.watermark.Leaders;

/** Epochs with their leaders on every branch, and what is proven on the main branch. */
final class QuorumLanes {
    /** Name of the lane that shows what is proven. */
    private static final String PROVEN = "proven high watermark";

    private QuorumLanes() {
    }

    /** @param chart only asked if there is a main branch */
    static List<Lane> of(CaptureHistory history, Clocks clocks, Supplier<LogChart> chart) {
        List<Lane> lanes = new ArrayList<>();
        for (Branch branch : history.branches()) {
            lanes.add(epochs(history, branch, clocks));
        }
        history.main().ifPresent(main -> {
            LogChart drawn = chart.get();
            String detail = "at least " + drawn.committedEnd() + " of " + main.held().endOffset();
            lanes.add(new Lane(Subject.of(Subject.Type.PROVEN), PROVEN, detail, clocks.of(main),
                extents(history, main, clocks, drawn.committedEnd()), drawn));
            lanes.add(new Lane(Subject.of(Subject.Type.PROOFS), PROVEN, "proofs", detail, "", clocks.of(main), proofs(main)));
        });
        return lanes;
    }

    private static Lane epochs(CaptureHistory history, Branch branch, Clocks clocks) {
        Map<Integer, LogState.Sourced> leaders = new HashMap<>();
        for (LogState.Sourced sourced : branch.state().events().of(Event.LeaderChange.class)) {
            leaders.putIfAbsent(sourced.event().at().epoch(), sourced);
        }
        List<Item> items = new ArrayList<>();
        // If the start of an epoch was cleaned away, quorum-state can still name its leader.
        Map<Integer, Leader> known = Leaders.all(history, branch);
        List<EpochRange> ranges = branch.held().ranges();
        long fork = branch.forkOffset().orElse(0);
        for (int i = 0; i < ranges.size(); i++) {
            EpochRange range = ranges.get(i);
            if (range.endOffset() <= fork) {
                continue;
            }
            long from = Math.max(range.baseOffset(), fork);
            Optional<LogState.Sourced> leader = Optional.ofNullable(leaders.get(range.epoch()));
            Fact.Epoch epoch = new Fact.Epoch(range.epoch(), known.containsKey(range.epoch())
                ? OptionalInt.of(known.get(range.epoch()).id()) : OptionalInt.empty());
            String label = "epoch " + epoch.epoch()
                + (epoch.leader().isPresent() ? " · leader " + epoch.leader().getAsInt() : "");
            long begun = leader.filter(l -> l.event().at().offset() == range.baseOffset()).map(l -> l.event().at().timestamp())
                .orElse(-1L);
            Optional<LogState.Sourced> next = i + 1 < ranges.size()
                ? Optional.ofNullable(leaders.get(ranges.get(i + 1).epoch())) : Optional.empty();
            long ended = next.filter(l -> l.event().at().offset() == range.endOffset()).map(l -> l.event().at().timestamp())
                .orElse(i + 1 < ranges.size() ? -1L : clocks.end(branch));
            Locator locator = leader.filter(l -> l.event().at().offset() >= from).map(Places::locator)
                .orElse(Locator.offset(branch.copies().isEmpty() ? "" : branch.copies().get(0), from));
            Status status = branch.isMain() && !history.conflict()
                ? branch.isProven(from) ? Status.PROVEN : Status.UNPROVEN
                : history.statusOfAll(from, range.endOffset(), range.epoch());
            items.add(new Item(Kind.EPOCH, from, range.endOffset(), from == range.baseOffset() ? begun : -1, ended,
                Optional.of(status), label, locator).with(epoch));
        }
        String of = Timeline.ofBranch(branch);
        String name = of.isEmpty() ? "epochs" : "epochs, " + of;
        return new Lane(Subject.of(Subject.Type.EPOCHS, branch), name, name, of.isEmpty() ? "with leaders" : of, "",
            clocks.of(branch), items);
    }

    private static List<Item> extents(CaptureHistory history, Branch main, Clocks clocks, long committed) {
        List<Item> items = new ArrayList<>();
        long start = main.held().startOffset();
        long end = main.held().endOffset();
        long known = main.provenEnd();
        long proven = Math.min(known, end);
        String copy = main.copies().isEmpty() ? "" : main.copies().get(0);
        String kinds = main.proofs().stream().filter(p -> p.endOffset() == known).map(p -> p.kind().name())
            .distinct().collect(Collectors.joining(" "));
        // A checkpoint may prove what is above a gap but nothing about the records held below it.
        long held = main.held().ranges().stream().filter(s -> s.endOffset() > main.provenHeldEnd() && s.baseOffset() < proven)
            .mapToLong(s -> Math.max(s.baseOffset(), main.provenHeldEnd())).findFirst().orElse(proven);
        for (EpochRange loose : main.undecidedBeforeGaps()) {
            if (loose.baseOffset() > start) {
                items.add(new Item(Kind.PROVEN, start, loose.baseOffset(), -1, -1, Optional.of(Status.PROVEN),
                    "committed below " + loose.baseOffset(), Locator.offset(copy, loose.baseOffset() - 1)));
            }
            start = loose.endOffset();
            items.add(new Item(Kind.UNPROVEN, loose.baseOffset(), start, -1, -1, Optional.of(Status.UNPROVEN),
                "undecided: the leader changed in the gap that follows", Locator.offset(copy, loose.baseOffset())));
        }
        long onlyFinal = Math.max(start, Math.min(held, committed));
        if (onlyFinal > start) {
            items.add(new Item(Kind.PROVEN, start, onlyFinal, -1, -1, Optional.of(Status.PROVEN),
                "committed below " + Math.min(proven, committed), Locator.offset(copy, onlyFinal - 1)));
        }
        if (held > onlyFinal) {
            String why = ChangeVerdicts.ongoingStall(history).map(stall -> "not committed, because " + StallWords.clause(stall))
                .orElse("not known to be committed");
            items.add(new Item(Kind.UNPROVEN, onlyFinal, held, -1, -1, Optional.of(Status.PROVEN),
                "the records from offset " + onlyFinal + " to " + (held - 1) + " can no longer be lost, but are " + why,
                Locator.offset(copy, onlyFinal)));
        }
        if (held < proven) {
            items.add(new Item(Kind.UNPROVEN, Math.max(held, start), proven, -1, -1, Optional.of(Status.UNPROVEN),
                "below " + proven + " is proven by " + kinds + ", but not that the records held here are the committed ones",
                Locator.offset(copy, Math.max(held, start))));
        }
        if (end > Math.max(proven, start)) {
            items.add(new Item(Kind.UNPROVEN, Math.max(proven, start), end, -1, clocks.end(main), Optional.of(Status.UNPROVEN),
                "nothing proves " + Math.max(proven, start) + " to " + (end - 1), Locator.offset(copy, Math.max(proven, start))));
        }
        return items;
    }

    private static List<Item> proofs(Branch main) {
        List<Item> items = new ArrayList<>();
        for (Proof proof : main.proofs()) {
            long shown = shownAt(proof, main.held().endOffset());
            Optional<Evidence> evidence = proof.evidence().stream().findFirst();
            String copies = proof.evidence().stream().map(Evidence::copy).distinct().collect(Collectors.joining(" "));
            items.add(new Item(Kind.PROOF, proof.endOffset(), shown, -1, proof.timestamp(), Optional.of(Status.PROVEN),
                proof.kind() + " by " + (copies.isEmpty() ? "the person who runs the audit" : copies) + ": "
                + (proof.kind().exposed() ? "committed" : "final") + " below " + proof.endOffset(),
                evidence.map(Places::locator).orElse(Locator.offset("", proof.endOffset() - 1)))
                .with(new Fact.Proven(proof.kind())));
        }
        return items;
    }

    /** The log end at which a proof first shows: after the record that gives it, or the end offset of the file that gives it. */
    private static long shownAt(Proof proof, long logEnd) {
        boolean record = switch (proof.kind()) {
            case EPOCH_DATA, LATER_CHANGE, BROKER_EVENT -> true;
            case CHECKPOINT, LOG_START, MAJORITY, WHOLE_QUORUM, OPERATOR -> false;
        };
        long shown = record ? Math.min(proof.shownAt() + 1, Math.max(logEnd, proof.shownAt())) : proof.shownAt();
        return Math.max(shown, proof.endOffset());
    }
}
