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
import kraftaudit.replay.proof.ProofKind;
import kraftaudit.replay.quorum.LogParts;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.watermark.Leader;
import kraftaudit.replay.quorum.watermark.Leaders;
import kraftaudit.replay.quorum.watermark.Stall;

/** Epochs with their leaders on every branch, and what is proven on the main branch. */
final class QuorumLanes {
    /** Name of the lane that shows what is proven. */
    private static final String PROVEN = "proven high watermark";

    private QuorumLanes() {
    }

    /** @param chart only asked if there is a main branch */
    static List<Lane> of(QuorumEvidence quorum, Clocks clocks, Supplier<LogChart> chart) {
        CaptureHistory history = quorum.cluster();
        List<Lane> lanes = new ArrayList<>();
        for (Branch branch : history.branches()) {
            lanes.add(epochs(history, branch, clocks));
        }
        history.main().ifPresent(main -> {
            LogChart drawn = chart.get();
            String detail = "at least " + drawn.committedEnd() + " of " + main.held().endOffset();
            lanes.add(new Lane(Subject.of(Subject.Type.PROVEN), PROVEN, detail, clocks.of(main),
                extents(quorum, main, clocks), drawn));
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
            Status status = LogParts.ofEpoch(history, branch, range, from);
            items.add(new Item(Kind.EPOCH, from, range.endOffset(), from == range.baseOffset() ? begun : -1, ended,
                Optional.of(status), label, locator).with(epoch));
        }
        String of = Timeline.ofBranch(branch);
        String name = of.isEmpty() ? "epochs" : "epochs, " + of;
        return new Lane(Subject.of(Subject.Type.EPOCHS, branch), name, name, of.isEmpty() ? "with leaders" : of, "",
            clocks.of(branch), items);
    }

    private static List<Item> extents(QuorumEvidence quorum, Branch main, Clocks clocks) {
        String copy = main.copies().isEmpty() ? "" : main.copies().getFirst();
        return LogParts.ofMain(quorum).stream().map(part -> item(part, copy, clocks.end(main))).toList();
    }

    private static Item item(LogParts.Part part, String copy, long endTime) {
        Locator first = Locator.offset(copy, part.from());
        Optional<Status> proven = Optional.of(Status.PROVEN);
        Optional<Status> unproven = Optional.of(Status.UNPROVEN);
        return switch (part) {
            case LogParts.CommittedPart(long from, long to, long knownEnd) ->
                new Item(Kind.PROVEN, from, to, -1, -1, proven, "committed below " + knownEnd, Locator.offset(copy, to - 1));
            case LogParts.BeforeGap(long from, long to) ->
                new Item(Kind.UNPROVEN, from, to, -1, -1, unproven, "undecided: the leader changed in the gap that follows",
                    first);
            case LogParts.OnlyFinal(long from, long to, Optional<Stall> stall) ->
                new Item(Kind.UNPROVEN, from, to, -1, -1, proven, "the records from offset " + from + " to " + (to - 1)
                    + " can no longer be lost, but are " + stall.map(its -> "not committed, because " + StallWords.clause(its))
                        .orElse("not known to be committed"), first);
            case LogParts.Unmatched(long from, long to, List<ProofKind> kinds) ->
                new Item(Kind.UNPROVEN, from, to, -1, -1, unproven, "below " + to + " is proven by "
                    + kinds.stream().map(ProofKind::name).collect(Collectors.joining(" "))
                    + ", but not that the records held here are the committed ones", first);
            case LogParts.Unproven(long from, long to) ->
                new Item(Kind.UNPROVEN, from, to, -1, endTime, unproven, "nothing proves " + from + " to " + (to - 1), first);
        };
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
