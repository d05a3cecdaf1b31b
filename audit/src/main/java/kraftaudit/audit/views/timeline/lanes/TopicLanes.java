package kraftaudit.audit.views.timeline.lanes;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.account.Accounts;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.views.timeline.Clock;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.SpanFigure;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Symbol;
import kraftaudit.replay.account.facts.PartitionSpell;
import kraftaudit.replay.account.facts.Span;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.state.Entity;

/** A lane for each topic with the times in which it took no writes, and lanes for the partitions of a topic. */
public final class TopicLanes {
    /** A picture begins with this many topics. One more lane stands for the others. */
    public static final int FIRST_TOPICS = 3;
    public static final String TOPIC = "topic ";
    public static final String OTHER_TOPICS = "other topics";
    public static final String OTHER_PARTITIONS = "other partitions of ";

    /** Brokers act on a record within this time, so two spells that are no further apart had no break between them. */
    private static final long SEAMLESS_MS = 1_000;

    /**
     * The leader and the ISR of a partition from a time on.
     *
     * @param leader such as {@code leader 11}
     */
    public record State(long from, String leader, String isr) {
    }

    private final TopicOutages outages;
    private final SpanBars bars;

    public TopicLanes(Analysis analysis, Clock clock) {
        outages = TopicOutages.of(analysis);
        bars = new SpanBars(clock, Accounts.of(analysis).filesEnd());
    }

    /** The lanes of a picture that cannot be unfolded. */
    public List<Lane> of(List<String> topics) {
        int shown = shown(topics.size(), FIRST_TOPICS);
        return Stream.concat(topics.stream().limit(shown).map(this::topic), others(topics.subList(shown, topics.size())).stream())
            .toList();
    }

    /** If only one is left over, it gets its own lane, which needs no more room than a lane for the others. */
    public static int shown(int all, int wanted) {
        return all <= wanted + 1 ? all : wanted;
    }

    public Lane topic(String name) {
        return bars.lane(Subject.of(Subject.Type.TOPIC), TOPIC + name, TOPIC + name, "",
            outagesOf("Topic " + name, List.of(name)));
    }

    /** Empty if there are none. */
    public Optional<Lane> others(List<String> topics) {
        return topics.stream().findAny().map(_ -> bars.lane(Subject.of(Subject.Type.TOPIC), OTHER_TOPICS, OTHER_TOPICS,
            Names.number(topics.size()), outagesOf(Names.count(topics.size(), "other topic"), topics)));
    }

    /** Spells that follow each other without a break share a bar. */
    private List<SpanFigure> outagesOf(String subject, List<String> topics) {
        record Sort(boolean isRoutine, boolean isCertain) {
        }
        NavigableMap<Long, List<Span>> longest = topics.stream().flatMap(topic -> outages.longestOf(topic).stream())
            .collect(Collectors.groupingBy(span -> span.from().earliest(), TreeMap::new, Collectors.toList()));
        Map<Sort, List<TopicOutages.Share>> open = new HashMap<>();
        Map<Sort, Span> spans = new HashMap<>();
        List<SpanFigure> figures = new ArrayList<>();
        for (TopicOutages.Share part : outages.sharesOf(topics).stream()
            .sorted(Comparator.comparingLong((TopicOutages.Share its) -> its.spell().span().from().earliest())
                .thenComparing(its -> its.spell().state())).toList()) {
            Sort sort = new Sort(part.spell().isRoutine(), part.spell().isCertain());
            Span span = part.spell().span();
            if (spans.containsKey(sort) && span.from().earliest() > spans.get(sort).end().earliest() + SEAMLESS_MS) {
                figures.add(figure(subject, open.remove(sort), spans.remove(sort), longest));
            }
            open.computeIfAbsent(sort, _ -> new ArrayList<>()).add(part);
            spans.merge(sort, span, Span::with);
        }
        open.keySet().stream().sorted(Comparator.comparing(Sort::isRoutine).thenComparing(Sort::isCertain))
            .forEach(sort -> figures.add(figure(subject, open.get(sort), spans.get(sort), longest)));
        return figures;
    }

    /**
     * The caption gives the longest outage of a partition. The bar is longer if they failed one after another.
     *
     * @param longest those outages, by their earliest start
     */
    private SpanFigure figure(String subject, List<TopicOutages.Share> parts, Span span, NavigableMap<Long, List<Span>> longest) {
        PartitionSpell worst = parts.stream().map(TopicOutages.Share::spell).min(Comparator.comparing(PartitionSpell::state))
            .orElseThrow();
        long partitions = TopicOutages.Share.count(parts);
        String count = Names.count(partitions, "partition");
        String what = worst.isCertain() ? "no writes" : "perhaps no writes";
        String acks = parts.stream().allMatch(part -> part.spell().state().stopsAllClients()) ? "" : " with acks=all";
        String length = longest.tailMap(span.from().earliest(), true).entrySet().stream()
            .takeWhile(starts -> !worst.isRoutine() && starts.getKey() <= span.end().latest())
            .flatMap(starts -> starts.getValue().stream()).filter(its -> its.end().latest() <= span.end().latest())
            .max(Comparator.comparingLong(its -> its.atLeast(bars.filesEnd())))
            .map(its -> bars.ofWorst(its, partitions)).orElse("");
        return new SpanFigure(Kind.NO_WRITES, symbol(worst), span, worst.isCertain(),
            List.of(count + ": " + what + acks + length, what + acks + length, what + acks, what),
            subject + ": " + what + acks + " to " + count, bars.fields(span, worst.evidence()), Optional.of(worst.evidence()));
    }

    private static Symbol symbol(PartitionSpell spell) {
        return spell.isRoutine() ? Symbol.ROUTINE : spell.state().stopsAllClients() ? Symbol.DOWN : Symbol.DEGRADED;
    }

    // ---- partitions ----

    /**
     * The numbers of a topic's partitions. Those that took no writes for the longest part of a time come first. A time
     * without a leader counts twice, because it stops all clients.
     *
     * @param count how many it has at the end
     */
    public int[] worstFirst(String topic, int count, Interval time) {
        List<TopicOutages.Part> parts = outages.of(topic);
        long[] lengths = new long[Math.max(count, parts.stream().mapToInt(TopicOutages.Part::highest).max().orElse(-1) + 1)];
        for (TopicOutages.Part part : parts) {
            Span span = part.spell().span();
            if (!part.spell().isRoutine() && span.possible().overlaps(time)) {
                long harm = harm(part.spell(), bars.filesEnd());
                part.addTo(lengths, harm);
            }
        }
        // Thousands of partitions share each length, so grouping them is much quicker than sorting them.
        NavigableMap<Long, IntStream.Builder> byLength = new TreeMap<>();
        for (int number = 0; number < lengths.length; number++) {
            byLength.computeIfAbsent(lengths[number], _ -> IntStream.builder()).add(number);
        }
        return byLength.reversed().values().stream().flatMapToInt(IntStream.Builder::build).toArray();
    }

    /** For ranking partitions: how long a spell certainly lasted, and twice that if it stopped all clients. */
    public static long harm(PartitionSpell spell, long filesEnd) {
        long length = 1 + (spell.isCertain() ? spell.span().atLeast(filesEnd) : 0);
        return spell.state().stopsAllClients() ? 2 * length : length;
    }

    /**
     * Two lanes on one row for each partition: its leader and its ISR, and over them its outages.
     *
     * @param states by the number of the partition, in the order of the rows
     */
    public List<Lane> partitions(String topic, SequencedMap<Integer, List<State>> states) {
        Map<Integer, List<SpanFigure>> spells = new HashMap<>();
        BitSet wanted = new BitSet();
        states.keySet().forEach(wanted::set);
        outages.of(topic).forEach(part -> part.among(wanted)
            .forEach(its -> spells.computeIfAbsent(its.partition(), _ -> new ArrayList<>()).add(figure(its, part.spell()))));
        Subject subject = Subject.of(Subject.Type.PARTITION);
        return states.keySet().stream().flatMap(number -> {
            String row = "partition " + topic + "-" + number;
            return Stream.of(bars.lane(subject, row, row, "", figures(row, states.get(number))),
                bars.lane(subject, row, "outages of " + row, "", spells.getOrDefault(number, List.of())));
        }).toList();
    }

    /** A row without bars, for the partitions that have no row yet. */
    public Lane otherPartitions(String topic, int count) {
        return bars.lane(Subject.of(Subject.Type.PARTITION), OTHER_PARTITIONS + topic, OTHER_PARTITIONS + topic,
            Names.number(count), List.of());
    }

    private List<SpanFigure> figures(String row, List<State> states) {
        return IntStream.range(0, states.size()).filter(i -> !states.get(i).leader().isEmpty()).mapToObj(i -> {
            State state = states.get(i);
            long until = i + 1 < states.size() ? states.get(i + 1).from() : bars.clock().last();
            String both = state.leader() + ", " + state.isr();
            return SpanBars.usual(Kind.PARTITION_STATE, new Interval(state.from(), Math.max(state.from(), until)),
                List.of(both, state.leader()), "P" + row.substring(1) + ": " + both);
        }).toList();
    }

    private SpanFigure figure(Entity partition, PartitionSpell spell) {
        List<String> captions = captions(spell);
        return new SpanFigure(Kind.NO_WRITES, symbol(spell), spell.span(), spell.isCertain(), captions,
            "Partition " + partition.name() + ": " + captions.getFirst(), bars.fields(spell.span(), spell.evidence()),
            Optional.of(spell.evidence()));
    }

    /** What a spell meant for one partition, the longest words first. */
    public static List<String> captions(PartitionSpell spell) {
        List<Integer> lacked = spell.faults().stream().filter(fault -> !fault.isOfLink()).map(fault -> fault.nodes().getFirst())
            .distinct().sorted().toList();
        // The follower that a write waits for can be cut off from a leader that is at fault.
        boolean namesOne = lacked.size() == 1 && spell.faults().getFirst().isDown();
        List<String> words = switch (spell.state()) {
            case NO_LEADER -> List.of("no leader");
            case LEADER_DOWN -> List.of(namesOne ? "its leader " + lacked.getFirst() + " was down" : "no working leader",
                "no leader");
            case REFUSES -> List.of("below min ISR, acks=all refused", "below min ISR");
            case WAITS -> List.of("acks=all waited" + (namesOne ? " for broker " + lacked.getFirst() : ""), "waited");
        };
        return words.stream().map(text -> (spell.isCertain() ? "" : "perhaps ") + text).toList();
    }
}
