package kraftaudit.audit.views.timeline.lanes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.voters.Standing;
import kraftaudit.audit.views.timeline.Clocks;
import kraftaudit.audit.views.timeline.Fact;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.CopyId;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.quorum.JudgedSpan;
import kraftaudit.replay.quorum.changes.QuorumChange.Outcome;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;

/** The voter sets on every branch, and a lane for every voter and observer. */
final class VoterLanes {
    private record Key(int id, DirectoryId directoryId) {
    }

    private final QuorumEvidence quorum;
    private final Clocks clocks;
    private final Map<Key, List<Item>> items = new TreeMap<>(Comparator.comparingInt(Key::id).thenComparing(Key::directoryId));
    private final Map<List<Key>, Integer> numbers = new HashMap<>();

    private VoterLanes(QuorumEvidence quorum, Clocks clocks) {
        this.quorum = quorum;
        this.clocks = clocks;
    }

    static List<Lane> of(QuorumEvidence quorum, Clocks clocks) {
        CaptureHistory history = quorum.cluster();
        List<Lane> lanes = new ArrayList<>();
        VoterLanes voters = new VoterLanes(quorum, clocks);
        Optional<Branch> main = history.main();
        for (Branch branch : history.branches()) {
            String of = Timeline.ofBranch(branch);
            String name = of.isEmpty() ? "voters" : "voters, " + of;
            List<Item> sets = voters.sets(branch);
            if (!sets.isEmpty()) {
                lanes.add(new Lane(Subject.of(Subject.Type.VOTER_SETS, branch), name, name, of, "", clocks.of(branch), sets));
            }
            if (branch.isMain()) {
                voters.ofMain(branch);
            } else {
                voters.ofOther(main.get(), branch);
            }
        }
        if (main.isPresent()) {
            history.copies().forEach(voters::observer);
            voters.items.forEach((key, items) -> {
                boolean observes = items.stream().allMatch(i -> i.kind() == Kind.OBSERVER);
                String row = (observes ? "observer " : "voter ") + key.id();
                String directory = key.directoryId().isZero() ? "" : key.directoryId().toString();
                String name = (row + " " + directory).trim();
                // Only a node with several directories needs their ids to be told apart.
                boolean only = voters.items.keySet().stream().filter(other -> other.id() == key.id()).count() == 1;
                lanes.add(new Lane(Subject.ofVoter(key.id()), only ? row : name, name,
                    only ? "" : directory.isEmpty() ? "no directory id" : directory, "", clocks.of(main.get()), items));
            });
        }
        return lanes;
    }

    // ---- whole sets ----

    private List<Item> sets(Branch branch) {
        List<Item> sets = new ArrayList<>();
        List<JudgedSpan> spans = JudgedSpan.byHighWatermark(quorum, branch);
        for (int i = 0; i < spans.size(); i++) {
            VoterSpan span = spans.get(i).span();
            // The axis begins where the log begins.
            if (span.to() > from(span) && (span.voters().isPresent() || span.to() >= branch.held().startOffset())) {
                String label = span.voters().isEmpty() ? "unknown: " + span.why() : set(span.voters().get())
                    + (span.source() == VoterSource.STATIC ? " by configuration" : span.isAsFormatted()
                    ? " by the zero checkpoint" : "");
                boolean isOpen = spans.get(i).nodesAreOpen();
                Fact fact = span.voters().<Fact>map(set -> new Fact.Voters(set.voters().stream().map(Voter::id).toList(),
                    span.isAsFormatted(), number(set), isOpen)).orElse(Fact.NONE);
                Kind kind = span.voters().isEmpty() ? Kind.UNKNOWN : Kind.VOTERS;
                boolean hasStalled = branch.isMain() && spans.get(i).outcome() == Outcome.STALLED;
                String limit = hasStalled ? ", " + Standing.STALLED.word() : "";
                sets.add(item(branch, spans, i, kind, label + limit).with(fact));
            }
        }
        return sets;
    }

    private int number(VoterSet set) {
        return numbers.computeIfAbsent(set.voters().stream().map(voter -> new Key(voter.id(), voter.directoryId())).toList(),
            first -> numbers.size());
    }

    /** The ids in braces; an id is there twice if two directories have it. */
    static String set(VoterSet voters) {
        return voters.voters().stream().map(v -> Integer.toString(v.id())).collect(Collectors.joining(", ", "{", "}"));
    }

    private static long from(VoterSpan span) {
        return Math.max(0, span.from() - 1);
    }

    private Item item(Branch branch, List<JudgedSpan> spans, int index, Kind kind, String label) {
        VoterSpan span = spans.get(index).span();
        // The timestamp in a zero checkpoint is that of the format command, which has no place in the log.
        long begun = span.isAsFormatted() ? -1 : begun(span);
        long ended = index + 1 < spans.size() ? begun(spans.get(index + 1).span()) : clocks.end(branch);
        Locator locator = span.record().map(Places::locator)
            .orElse(Locator.offset(span.copies().isEmpty() ? "" : span.copies().get(0), from(span)));
        return new Item(kind, from(span), Math.max(span.to(), from(span)), begun, ended, span.status(), label, locator);
    }

    /** A checkpoint can show the voters for days before its own time. */
    private static long begun(VoterSpan span) {
        return span.record().filter(cause -> cause.offset() <= from(span)
            && (cause.kind() != Cause.Kind.RECORD || cause.offset() == from(span)))
            .map(Cause::timestamp).orElse(-1L);
    }

    // ---- one lane a voter ----

    private void ofMain(Branch main) {
        VoterSet proven = new VoterSet(List.of());
        List<JudgedSpan> spans = JudgedSpan.written(quorum, main);
        for (int i = 0; i < spans.size(); i++) {
            VoterSpan span = spans.get(i).span();
            if (span.to() <= from(span) || span.voters().isEmpty()) {
                continue;
            }
            VoterSet now = span.voters().get();
            Kind kind = kind(spans.get(i));
            for (Voter voter : now.voters()) {
                add(voter, item(main, spans, i, kind, span.isAsFormatted() ? "named by the zero checkpoint" : kind.words())
                    .with(new Fact.Member(span.isAsFormatted())));
            }
            if (kind == Kind.PENDING || kind == Kind.LOST) {
                Kind removal = kind == Kind.PENDING ? Kind.PENDING_REMOVAL : Kind.LOST_REMOVAL;
                for (Voter gone : proven.changeTo(now).removed()) {
                    add(gone, item(main, spans, i, removal, removal.words()));
                }
            } else {
                proven = now;
            }
        }
    }

    private static Kind kind(JudgedSpan voters) {
        if (voters.span().source() == VoterSource.STATIC) {
            return Kind.STATIC;
        }
        return switch (voters.outcome()) {
            case COMMITTED -> Kind.COMMITTED;
            case UNDECIDED, STALLED -> Kind.PENDING;
            case LOST, ABORTED -> Kind.LOST;
        };
    }

    /** For another branch, only what differs from the main branch at the same offsets. */
    private void ofOther(Branch main, Branch other) {
        List<JudgedSpan> ofMain = JudgedSpan.written(quorum, main);
        List<JudgedSpan> spans = JudgedSpan.written(quorum, other);
        for (int i = 0; i < spans.size(); i++) {
            VoterSpan span = spans.get(i).span();
            if (span.to() <= from(span) || span.voters().isEmpty()) {
                continue;
            }
            VoterSet instead = ofMain.stream().map(JudgedSpan::span).filter(m -> from(m) <= from(span)).reduce((a, b) -> b)
                .flatMap(VoterSpan::voters).orElse(new VoterSet(List.of()));
            boolean lost = span.isLost();
            Kind addition = lost ? Kind.LOST : Kind.PENDING;
            Kind removal = lost ? Kind.LOST_REMOVAL : Kind.PENDING_REMOVAL;
            String where = ", " + Timeline.ofBranch(other);
            for (Voter added : instead.changeTo(span.voters().get()).added()) {
                add(added, item(other, spans, i, addition, addition.words() + where));
            }
            for (Voter removed : instead.changeTo(span.voters().get()).removed()) {
                add(removed, item(other, spans, i, removal, removal.words() + where));
            }
        }
    }

    /** Joins an item to the one before it if it continues it unchanged. */
    private void add(Voter voter, Item item) {
        List<Item> lane = items.computeIfAbsent(key(voter), key -> new ArrayList<>());
        for (int i = lane.size() - 1; i >= Math.max(0, lane.size() - 2); i--) {
            Item last = lane.get(i);
            if (last.kind() == item.kind() && last.status().equals(item.status()) && last.offsetTo() == item.offsetFrom()
                && last.label().equals(item.label())) {
                lane.set(i, new Item(last.kind(), last.offsetFrom(), item.offsetTo(), last.timestampFrom(), item.timestampTo(),
                    last.status(), last.label(), last.locator()).with(last.fact()));
                return;
            }
        }
        lane.add(item);
    }

    /** A voter without a directory id goes to the existing lane with its node id, if there is one. */
    private Key key(Voter voter) {
        if (voter.directoryId().isZero()) {
            return items.keySet().stream().filter(k -> k.id() == voter.id()).findFirst()
                .orElse(new Key(voter.id(), DirectoryId.ZERO));
        }
        return new Key(voter.id(), voter.directoryId());
    }

    // ---- observers ----

    private void observer(CopyHistory copy) {
        CopyId name = copy.id();
        if (name.nodeId().isEmpty() || copy.held().isEmpty()) {
            return;
        }
        int id = name.nodeId().getAsInt();
        boolean idAlone = items.keySet().stream().anyMatch(k -> k.id() == id && k.directoryId().isZero());
        Key key = new Key(id, idAlone ? DirectoryId.ZERO : name.directoryId().orElse(DirectoryId.ZERO));
        List<Item> lane = items.computeIfAbsent(key, k -> new ArrayList<>());
        List<Item> voting = lane.stream().filter(i -> i.kind() != Kind.OBSERVER)
            .sorted(Comparator.comparingLong(Item::offsetFrom)).toList();
        long at = copy.held().startOffset();
        long end = copy.held().endOffset();
        List<Item> observing = new ArrayList<>();
        for (Item item : voting) {
            observe(observing, name.name(), at, Math.min(item.offsetFrom(), end));
            at = Math.max(at, item.offsetTo());
        }
        observe(observing, name.name(), at, end);
        lane.addAll(observing);
    }

    private static void observe(List<Item> observing, String copy, long from, long to) {
        if (to > from) {
            observing.add(new Item(Kind.OBSERVER, from, to, -1, -1, Optional.empty(), "has a copy but is not a voter",
                Locator.offset(copy, from)));
        }
    }
}
