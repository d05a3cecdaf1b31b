package kraftaudit.gui.explore;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.ConfigResource;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Value;
import kraftaudit.replay.textlog.Field;

/** The topics, brokers and principals that a cluster has or has had, for searching. */
public final class Directory {
    private static final String USER = "User:";
    private static final Pattern TYPED = Pattern.compile("(?i)(topic|partition|broker|node|principal|user)\\s+(.+)");
    private static final Pattern PARTITION = Pattern.compile("(.+)-([0-9]{1,9})");

    /** A folder or a line of a text log can name any number. */
    private static final int MOST_PARTITIONS = 100_000;

    /** With the number of its partitions. */
    private final SortedMap<String, Integer> topics = new TreeMap<>();
    private final SortedSet<Integer> brokers = new TreeSet<>();
    private final SortedSet<String> principals = new TreeSet<>();

    /** @param aside changes that are not on the main branch */
    Directory(Analysis analysis, List<Change> aside, List<LogEntry> logs, Collection<String> folders) {
        analysis.end().ifPresent(end -> Stream.of(Kind.TOPIC, Kind.USER, Kind.QUOTA, Kind.TOKEN, Kind.BROKER)
            .flatMap(end::entities).forEach(this::add));
        Stream.concat(analysis.journal().changes().stream(), aside.stream()).map(Change::entity).forEach(this::add);
        analysis.health().episodes().forEach(episode -> episode.partition().ifPresent(this::add));
        analysis.health().brokers().forEach(phase -> brokers.add(phase.broker()));
        analysis.acls().topics().forEach(topic -> topics.putIfAbsent(topic, 0));
        principals.addAll(analysis.acls().principals());
        folders.forEach(this::addPartition);
        for (LogEntry entry : logs) {
            entry.node().nodeId().ifPresent(brokers::add);
            entry.row().event().flatMap(event -> event.field(Field.PRINCIPAL)).ifPresent(principals::add);
            entry.row().event().flatMap(event -> event.field(Field.PARTITION)).ifPresent(this::addPartition);
        }
    }

    private void add(Entity entity) {
        switch (entity.kind()) {
            case TOPIC -> topics.merge(entity.name(), entity.partitionCount(), Math::max);
            case PARTITION -> addPartition(entity.name());
            case CONFIG -> entity.resource().filter(ConfigResource::isTopic)
                .ifPresent(topic -> topics.putIfAbsent(topic.name(), 0));
            case BROKER -> brokers.add(entity.nodeId());
            case ACL -> entity.acl().ifPresent(acl -> principals.add(acl.principal()));
            case USER -> principals.add(USER + entity.name());
            case QUOTA -> Optional.ofNullable(entity.quotaNames().get("user")).ifPresent(user -> principals.add(USER + user));
            case TOKEN -> Optional.of(entity.value("owner")).filter(Value::isGiven)
                .ifPresent(owner -> principals.add(owner.toString()));
            default -> {
            }
        }
    }

    private void addPartition(String name) {
        Matcher parts = PARTITION.matcher(name);
        if (parts.matches()) {
            topics.merge(parts.group(1), Integer.parseInt(parts.group(2)) + 1, Math::max);
        }
    }

    /**
     * What has a text in its name, in any letter case: first what has exactly this name, then what begins with it. A word such as
     * {@code topic} or {@code broker} in front of the text limits the search to that type.
     */
    public List<Scope> find(String typed) {
        Matcher typedFirst = TYPED.matcher(typed.strip());
        String type = typedFirst.matches() ? typedFirst.group(1).toLowerCase(Locale.ROOT) : "";
        String text = (typedFirst.matches() ? typedFirst.group(2) : typed).strip().toLowerCase(Locale.ROOT);
        List<Scope> found = new ArrayList<>();
        if (Set.of("", "broker", "node").contains(type)) {
            brokers.stream().filter(id -> Integer.toString(id).startsWith(text)).map(Scope::broker).forEach(found::add);
        }
        if (Set.of("", "topic").contains(type)) {
            topics.keySet().stream().filter(name -> lower(name).contains(text)).map(Scope::topic).forEach(found::add);
        }
        if (Set.of("", "principal", "user").contains(type)) {
            principals.stream().filter(name -> lower(name).contains(text)).map(Scope::principal).forEach(found::add);
        }
        if (Set.of("", "partition").contains(type)) {
            found.addAll(partitions(text));
        }
        Map<Integer, List<Scope>> byDistance = found.stream()
            .collect(Collectors.groupingBy(scope -> distance(lower(scope.name()), text), TreeMap::new, Collectors.toList()));
        return byDistance.values().stream().flatMap(List::stream).toList();
    }

    private static String lower(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    private static int distance(String name, String text) {
        if (name.equals(text) || name.equals(lower(USER) + text)) {
            return 0;
        }
        return name.startsWith(text) ? 1 : 2;
    }

    /** The partitions of a topic whose whole name was typed, with a dash and any first digits after it. */
    private List<Scope> partitions(String text) {
        String topic = Scope.topicOf(text);
        return topics.entrySet().stream().filter(known -> text.contains("-") && known.getKey().equalsIgnoreCase(topic))
            .flatMap(known -> IntStream.range(0, Math.min(known.getValue(), MOST_PARTITIONS))
                .mapToObj(number -> known.getKey() + "-" + number))
            .filter(name -> lower(name).startsWith(text)).map(Scope::partition).toList();
    }
}
