package kraftaudit.audit.explore;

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
import java.util.function.BooleanSupplier;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.CaptureInput;
import kraftaudit.audit.changes.ChangeGroup;
import kraftaudit.audit.changes.ChangeWords;
import kraftaudit.audit.changes.ClusterChanges;
import kraftaudit.audit.changes.LoggedChange;
import kraftaudit.audit.changes.Wanted;
import kraftaudit.audit.words.PartitionSentences;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Difference;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Origin;
import kraftaudit.replay.state.Partitions;
import kraftaudit.replay.state.Value;

/**
 * Every change of a cluster, lost ones included, ready to be filtered. Changes of partitions come in millions, so each is
 * kept as a few numbers: the placement of its partition, what happened to it, and its offset.
 */
public final class ChangeIndex {
    private static final String PARTITION = "partition ";

    /** @param words the sentence after the name of the partition; empty if {@link RoutineValues} makes it */
    private record Effect(String words, PartitionSentences.Event event) {
    }

    /** A partition with its replicas before and after a change. Most partitions have only one such placement. */
    private record Placement(Entity topic, int partition, Value before, Value after) {
    }

    /** The numbers that were given out while reading. */
    private record Numbers(Map<Placement, Integer> placements, Map<Effect, Integer> effects) {
    }

    /**
     * One {@link ChangeGroup}. The arrays have an element for each change of a partition.
     *
     * @param others  its cause, and the settings of a new topic
     * @param head    the words for its cause; empty if it has none
     * @param offsets counted from its first record
     * @param values  those of {@link RoutineValues}
     */
    private record Decision(Origin at, Status status, String copy, boolean aside, String words, String head, List<Change> others,
                            int[] partitions, int[] effects, int[] offsets, int[] values) {
    }

    private final List<Decision> decisions = new ArrayList<>();
    /** The name of the partition of each placement. */
    private final List<String> partitions = new ArrayList<>();
    /** The numbers of the placements of each topic, and of each broker. */
    private final Map<String, List<Integer>> ofTopics = new HashMap<>();
    private final Map<Integer, BitSet> ofBrokers = new HashMap<>();
    private final List<Effect> effects = new ArrayList<>();

    private final RoutineValues routine = new RoutineValues();
    /** The most partitions that one decision changed. */
    private int largest;
    private List<ChangeEntry> all = List.of();

    private ChangeIndex() {
    }

    /** Reads the whole log once more. */
    static ChangeIndex read(CaptureInput capture, CaptureHistory cluster, BooleanSupplier stop) throws IOException {
        ChangeIndex index = new ChangeIndex();
        Numbers numbers = new Numbers(new HashMap<>(), new HashMap<>());
        new ClusterChanges(capture, cluster, 0, Long.MAX_VALUE).groups(group -> {
            if (stop.getAsBoolean()) {
                throw new CancellationException();
            }
            index.add(cluster, group, numbers);
        });
        index.all = index.decisions.stream().map(index::whole).toList();
        return index;
    }

    private void add(CaptureHistory cluster, ChangeGroup group, Numbers numbers) {
        List<Change> others = new ArrayList<>();
        List<Change> ofPartitions = new ArrayList<>();
        Stream.concat(group.cause().stream(), group.effects().stream()).map(LoggedChange::change)
            .forEach(change -> (change.entity().kind() == Kind.PARTITION ? ofPartitions : others).add(change));
        Origin at = group.first().change().at();
        Optional<Branch> branch = cluster.branches().stream().sorted(Comparator.comparing(one -> !one.isMain()))
            .filter(one -> one.held().epochAt(at.offset()).equals(OptionalInt.of(at.epoch()))).findFirst().or(cluster::main);
        int count = ofPartitions.size();
        int[] placements = new int[count];
        int[] itsEffects = new int[count];
        int[] offsets = new int[count];
        int[] values = new int[RoutineValues.WIDTH * count];
        for (int i = 0; i < count; i++) {
            Change change = ofPartitions.get(i);
            Difference replicas = change.of(Partitions.REPLICAS);
            Entity partition = change.entity();
            placements[i] = numbers.placements().computeIfAbsent(
                new Placement(partition.topic(), partition.partition(), replicas.before(), replicas.after()),
                placement -> number(partition.name(), placement));
            PartitionSentences.Event event = PartitionSentences.event(change);
            String sentence = routine.keep(change, event, values, i) ? ""
                : ChangeWords.of(change).substring(PARTITION.length() + change.entity().name().length());
            itsEffects[i] = numbers.effects().computeIfAbsent(new Effect(sentence, event), effect -> append(effects, effect));
            offsets[i] = (int) (change.at().offset() - at.offset());
        }
        String head = group.cause().map(cause -> ChangeWords.of(cause.change())).orElse("");
        String words = count < 2 || isOfTopic(others) ? ChangeWords.of(group)
            : joined(head, PartitionSentences.summary(counts(itsEffects, IntStream.range(0, count).toArray())));
        largest = Math.max(largest, count);
        decisions.add(new Decision(at, group.first().status(),
            branch.flatMap(one -> one.copies().stream().findFirst()).orElse(""),
            !branch.map(Branch::isMain).orElse(true), words, head, List.copyOf(others), placements, itsEffects, offsets, values));
    }

    private static boolean isOfTopic(List<Change> others) {
        return !others.isEmpty() && others.get(0).entity().kind() == Kind.TOPIC;
    }

    private static String joined(String head, String effect) {
        return head.isEmpty() ? effect : head + ": " + effect;
    }

    private int number(String name, Placement placement) {
        int number = append(partitions, name);
        ofTopics.computeIfAbsent(placement.topic().name(), any -> new ArrayList<>()).add(number);
        for (Value replicas : List.of(placement.before(), placement.after())) {
            if (replicas instanceof Value.Ids ids) {
                ids.stream().forEach(broker -> ofBrokers.computeIfAbsent(broker, any -> new BitSet()).set(number));
            }
        }
        return number;
    }

    private static <T> int append(List<T> list, T element) {
        list.add(element);
        return list.size() - 1;
    }

    /** The changes that concern a scope, in the order of the log. A cause stays to explain its effects. */
    List<ChangeEntry> of(Scope scope) {
        if (scope.isAll()) {
            return all;
        }
        boolean[] placements = new boolean[partitions.size()];
        scope.broker().ifPresent(broker -> ofBrokers.getOrDefault(broker, new BitSet()).stream()
            .forEach(number -> placements[number] = true));
        scope.topic().ifPresent(topic -> ofTopics.getOrDefault(topic, List.of())
            .forEach(number -> placements[number] = scope.includes(partitions.get(number), any -> false)));
        Wanted wanted = scope.wanted();
        List<ChangeEntry> entries = new ArrayList<>();
        Map<Map<PartitionSentences.Event, Integer>, String> summaries = new HashMap<>();
        int[] buffer = new int[largest];
        for (Decision decision : decisions) {
            int[] chosen = among(decision.partitions(), placements, buffer);
            if (chosen.length > 0 || wantsOthers(wanted, decision)) {
                entries.add(part(decision, chosen, summaries));
            }
        }
        return entries;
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

    /** The indexes of the numbers that are wanted. */
    private static int[] among(int[] numbers, boolean[] wanted, int[] buffer) {
        int count = 0;
        for (int i = 0; i < numbers.length; i++) {
            if (wanted[numbers[i]]) {
                buffer[count++] = i;
            }
        }
        return Arrays.copyOf(buffer, count);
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
        return PARTITION + partitions.get(decision.partitions()[index])
            + (words.isEmpty() ? ": " + routine.words(decision.values(), index) : words);
    }

    private Map<PartitionSentences.Event, Integer> counts(int[] itsEffects, int[] chosen) {
        Map<PartitionSentences.Event, Integer> counts = new EnumMap<>(PartitionSentences.Event.class);
        for (int index : chosen) {
            counts.merge(effects.get(itsEffects[index]).event(), 1, Integer::sum);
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
                return new ChangeEntry.Part(change.at().offset(), ChangeWords.of(change));
            }
            int index = chosen.applyAsInt(position - decision.others().size());
            return new ChangeEntry.Part(decision.at().offset() + decision.offsets()[index], sentence(decision, index));
        }
    }
}
