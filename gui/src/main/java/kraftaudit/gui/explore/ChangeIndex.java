package kraftaudit.gui.explore;

import java.io.IOException;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.answers.LoggedChange;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.period.Period;
import kraftaudit.audit.facts.words.ChangeSentences;
import kraftaudit.audit.facts.words.PartitionSentences;
import kraftaudit.audit.views.changes.ChangeGroup;
import kraftaudit.audit.views.changes.ChangeWords;
import kraftaudit.audit.views.changes.ClusterChanges;
import kraftaudit.audit.views.changes.Wanted;
import kraftaudit.audit.views.timeline.lanes.TopicLanes;
import kraftaudit.reader.threads.Handover;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Origin;
import kraftaudit.replay.state.Value;

/**
 * Every change of a cluster, lost ones included, ready to be filtered. Changes of partitions come in millions, so each is
 * kept as a few numbers: its partition, what happened to it, and its offset.
 */
public final class ChangeIndex {
    private static final int CHANGES_AT_ONCE = 2000;
    private static final String PARTITION = "partition ";
    private static final int[] NONE = {};

    /** @param words the sentence after the name of the partition; empty if {@link RoutineValues} makes it */
    private record Effect(String words, PartitionSentences.Event event) {
    }

    /**
     * One {@link ChangeGroup}. The arrays have an element for each change of a partition.
     *
     * @param others  its cause, and the settings of a new topic
     * @param head    the words for its cause; empty if it has none
     * @param first   the number of its first change of a partition, in the {@link PartitionLists}
     * @param offsets counted from its first record
     */
    private record Decision(Origin at, Status status, String copy, boolean aside, String words, String head, List<Change> others,
                            int first, Entity[] topics, int[] partitions, int[] effects, int[] offsets, RoutineValues values) {
        String partition(int index) {
            return topics[index].name() + "-" + partitions[index];
        }
    }

    private final List<Decision> decisions = new ArrayList<>();
    private final PartitionLists lists = new PartitionLists();
    private final List<Effect> effects = new ArrayList<>();
    /** The decisions that can concern a scope through a change that is not of a partition. */
    private final BitSet withOthers = new BitSet();
    /** {@link Decision#first} of each decision, and then the number of all changes. Visiting each decision would be slow. */
    private int[] firsts = NONE;
    private List<ChangeEntry> all = List.of();

    private ChangeIndex() {
    }

    /** Reads the whole log once more, while a second thread adds what was read. */
    static ChangeIndex read(CaptureInput capture, CaptureHistory cluster, BooleanSupplier stop) throws IOException {
        ChangeIndex index = new ChangeIndex();
        Map<Effect, Integer> effectNumbers = new HashMap<>();
        try (Handover<ChangeGroup> queue = new Handover<>(group -> index.add(cluster, group, effectNumbers),
            group -> 1 + group.effects().size(), CHANGES_AT_ONCE)) {
            new ClusterChanges(capture, cluster, Wanted.ALL, Period.ofOffsets(0, Long.MAX_VALUE)).groups(group -> {
                if (stop.getAsBoolean()) {
                    throw new CancellationException();
                }
                queue.accept(group);
            });
            queue.finish();
        }
        index.firsts = IntStream.concat(index.decisions.stream().mapToInt(Decision::first), IntStream.of(index.lists.size()))
            .toArray();
        index.all = index.decisions.stream().map(index::whole).toList();
        return index;
    }

    private void add(CaptureHistory cluster, ChangeGroup group, Map<Effect, Integer> effectNumbers) {
        List<Change> others = new ArrayList<>();
        List<Change> ofPartitions = new ArrayList<>();
        Stream.concat(group.cause().stream(), group.effects().stream()).map(LoggedChange::change)
            .forEach(change -> (change.entity().kind() == Kind.PARTITION ? ofPartitions : others).add(change));
        Origin at = group.first().change().at();
        Optional<Branch> branch = cluster.branches().stream().sorted(Comparator.comparing(one -> !one.isMain()))
            .filter(one -> one.held().epochAt(at.offset()).equals(OptionalInt.of(at.epoch()))).findFirst().or(cluster::main);
        int count = ofPartitions.size();
        int first = lists.size();
        Entity[] topics = new Entity[count];
        int[] partitions = new int[count];
        int[] itsEffects = new int[count];
        int[] offsets = new int[count];
        RoutineValues values = new RoutineValues(count);
        for (int i = 0; i < count; i++) {
            Change change = ofPartitions.get(i);
            lists.add(change);
            topics[i] = change.entity().topic();
            partitions[i] = change.entity().partition();
            PartitionSentences.Event event = PartitionSentences.event(change);
            String sentence = values.keep(change, event, i) ? ""
                : ChangeSentences.of(change).substring(PARTITION.length() + change.entity().name().length());
            itsEffects[i] = effectNumbers.computeIfAbsent(new Effect(sentence, event), this::number);
            offsets[i] = (int) (change.at().offset() - at.offset());
        }
        String head = group.cause().map(cause -> ChangeSentences.of(cause.change())).orElse("");
        String words = count < 2 || isOfTopic(others) ? ChangeWords.of(group)
            : joined(head, PartitionSentences.summary(counts(itsEffects, IntStream.range(0, count).toArray())));
        withOthers.set(decisions.size(), others.stream().anyMatch(change -> change.entity().kind() != Kind.CLUSTER));
        decisions.add(new Decision(at, group.first().status(),
            branch.flatMap(one -> one.copies().stream().findFirst()).orElse(""), !branch.map(Branch::isMain).orElse(true), words,
            head, List.copyOf(others), first, topics, partitions, itsEffects, offsets, values));
    }

    private static boolean isOfTopic(List<Change> others) {
        return !others.isEmpty() && others.get(0).entity().kind() == Kind.TOPIC;
    }

    private static String joined(String head, String effect) {
        return head.isEmpty() ? effect : head + ": " + effect;
    }

    private int number(Effect effect) {
        effects.add(effect);
        return effects.size() - 1;
    }

    /** The changes that concern a scope, in the order of the log. A cause stays to explain its effects. */
    List<ChangeEntry> of(Scope scope) {
        if (scope.isAll()) {
            return all;
        }
        int[] listed = lists.of(scope);
        int[] starts = starts(listed);
        Wanted wanted = scope.wanted();
        Map<Map<PartitionSentences.Event, Integer>, String> summaries = new ConcurrentHashMap<>();
        // A broker has thousands of entries, whose values lie all over the heap.
        return IntStream.range(0, decisions.size()).parallel().filter(i -> starts[i] < starts[i + 1] || withOthers.get(i))
            .boxed().<ChangeEntry>mapMulti((i, entries) -> {
                Decision decision = decisions.get(i);
                int[] chosen = among(decision, Arrays.copyOfRange(listed, starts[i], starts[i + 1]), scope);
                if (chosen.length > 0 || wantsOthers(wanted, decision)) {
                    entries.accept(part(decision, chosen, summaries));
                }
            }).toList();
    }

    /**
     * Adds the leaders and the ISRs that some partitions of a topic had on the main branch.
     *
     * @param states by the numbers of the wanted partitions
     * @param start  the time of the first record
     */
    public void addStates(String topic, Map<Integer, List<TopicLanes.State>> states, long start) {
        boolean[] wanted = new boolean[states.keySet().stream().mapToInt(number -> number + 1).max().orElse(0)];
        states.keySet().forEach(number -> wanted[number] = true);
        int[] listed = lists.of(Scope.topic(topic));
        int[] starts = starts(listed);
        for (int at = 0; at < decisions.size(); at++) {
            if (starts[at] == starts[at + 1] || decisions.get(at).aside()) {
                continue;
            }
            int[] partitions = decisions.get(at).partitions();
            int first = firsts[at];
            for (int i = starts[at]; i < starts[at + 1]; i++) {
                int partition = partitions[listed[i] - first];
                if (partition >= 0 && partition < wanted.length && wanted[partition]) {
                    addState(states.get(partition), decisions.get(at), listed[i] - first, start);
                }
            }
        }
    }

    private static void addState(List<TopicLanes.State> own, Decision decision, int index, long start) {
        RoutineValues values = decision.values();
        if (own.isEmpty()) {
            own.add(state(start, values.leader(index, false), values.isr(index, false)));
        }
        TopicLanes.State next = state(decision.at().timestamp(), values.leader(index, true), values.isr(index, true));
        if (!next.leader().equals(own.getLast().leader()) || !next.isr().equals(own.getLast().isr())) {
            own.add(next);
        }
    }

    /** Its leader is empty if the partition did not exist, or its state is unknown. */
    public static TopicLanes.State state(long from, Value leader, Value isr) {
        String id = leader.toString();
        return new TopicLanes.State(from, !isr.isGiven() ? "" : id.matches("[0-9]+") ? "leader " + id : "no leader", "ISR "
            + isr);
    }

    /** For each of {@link #firsts}, how many numbers of an ascending list are below it. */
    private int[] starts(int[] listed) {
        int[] starts = new int[firsts.length];
        int below = 0;
        for (int i = 0; i < firsts.length; i++) {
            while (below < listed.length && listed[below] < firsts[i]) {
                below++;
            }
            starts[i] = below;
        }
        return starts;
    }

    private static boolean wantsOthers(Wanted wanted, Decision decision) {
        for (Change change : decision.others()) {
            // Matching a name is slow, and most of these are registrations and blocks of producer ids.
            Kind kind = change.entity().kind();
            if (kind != Kind.CLUSTER && (kind != Kind.BROKER || wanted.broker().isPresent()) && wanted.wants(change)) {
                return true;
            }
        }
        return false;
    }

    /** The indexes in a decision of those of its listed changes that concern the scope. */
    private static int[] among(Decision decision, int[] numbers, Scope scope) {
        int[] indexes = new int[numbers.length];
        int count = 0;
        for (int number : numbers) {
            int index = number - decision.first();
            if (scope.type() != Scope.Type.PARTITION || decision.partition(index).equals(scope.name())) {
                indexes[count++] = index;
            }
        }
        return Arrays.copyOf(indexes, count);
    }

    private ChangeEntry whole(Decision decision) {
        return new ChangeEntry(decision.at(), decision.status(), decision.copy(), decision.aside(), decision.words(),
            new Parts(decision, decision.partitions().length, IntUnaryOperator.identity()));
    }

    /** @param summaries those that were put into words already; few differ */
    private ChangeEntry part(Decision decision, int[] chosen, Map<Map<PartitionSentences.Event, Integer>, String> summaries) {
        if (isOfTopic(decision.others()) || chosen.length == decision.partitions().length) {
            return whole(decision);
        }
        Origin at = decision.at();
        String words = decision.head();
        if (chosen.length > 0) {
            String effect = chosen.length == 1 ? sentence(decision, chosen[0])
                : summaries.computeIfAbsent(counts(decision.effects(), chosen), PartitionSentences::summary);
            words = joined(words, effect);
            at = new Origin(at.offset() + decision.offsets()[chosen[0]], at.epoch(), at.timestamp(), at.checkpoint());
        }
        return new ChangeEntry(at, decision.status(), decision.copy(), decision.aside(), words,
            new Parts(decision, chosen.length, i -> chosen[i]));
    }

    private String sentence(Decision decision, int index) {
        String words = effects.get(decision.effects()[index]).words();
        return PARTITION + decision.partition(index) + (words.isEmpty() ? ": " + decision.values().words(index) : words);
    }

    private Map<PartitionSentences.Event, Integer> counts(int[] itsEffects, int[] chosen) {
        Map<PartitionSentences.Event, Integer> counts = new EnumMap<>(PartitionSentences.Event.class);
        // Most changes have the same effect as the one before.
        int first = 0;
        for (int i = 1; i <= chosen.length; i++) {
            if (i == chosen.length || itsEffects[chosen[i]] != itsEffects[chosen[first]]) {
                counts.merge(effects.get(itsEffects[chosen[first]]).event(), i - first, Integer::sum);
                first = i;
            }
        }
        return counts;
    }

    /** The other changes of a decision, and then some of its partitions. */
    private final class Parts extends AbstractList<ChangeEntry.Part> {
        private final Decision decision;
        private final int count;
        private final IntUnaryOperator chosen;

        Parts(Decision decision, int count, IntUnaryOperator chosen) {
            this.decision = decision;
            this.count = count;
            this.chosen = chosen;
        }

        @Override
        public int size() {
            return decision.others().size() + count;
        }

        @Override
        public ChangeEntry.Part get(int position) {
            if (position < decision.others().size()) {
                Change change = decision.others().get(position);
                return new ChangeEntry.Part(change.at().offset(), ChangeSentences.of(change));
            }
            int index = chosen.applyAsInt(position - decision.others().size());
            return new ChangeEntry.Part(decision.at().offset() + decision.offsets()[index], sentence(decision, index));
        }

        /** A table compares its rows to find one, so the parts of one index are compared without being put into words. */
        @Override
        public boolean equals(Object other) {
            if (other instanceof Parts that && index() == that.index()) {
                return decision == that.decision && count == that.count
                    && IntStream.range(0, count).allMatch(i -> chosen.applyAsInt(i) == that.chosen.applyAsInt(i));
            }
            return super.equals(other);
        }

        @Override
        public int hashCode() {
            return super.hashCode();
        }

        private ChangeIndex index() {
            return ChangeIndex.this;
        }
    }
}
