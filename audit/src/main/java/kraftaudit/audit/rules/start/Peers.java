package kraftaudit.audit.rules.start;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.settings.NodeSettings;
import kraftaudit.reader.event.Endpoint;

/** The brokers, sorted by what they offer on one listener, so that none has to be compared with every other. */
record Peers(String listener, Collection<List<NodeSettings>> alike, Map<Optional<Endpoint>, List<NodeSettings>> byAddress) {
    static Peers of(List<NodeSettings> brokers, String listener) {
        return new Peers(listener, brokers.stream().collect(Collectors.groupingBy(broker -> List.of(broker.advertisedNames(),
                broker.protocol(listener), broker.mechanisms(listener)))).values(),
            brokers.stream().collect(Collectors.groupingBy(broker -> broker.address(listener))));
    }

    /** Those that a broker may be unable to call, by id. */
    List<NodeSettings> suspects(NodeSettings caller, Predicate<NodeSettings> fails) {
        Optional<Endpoint> own = caller.address(listener).filter(address -> !address.host().isEmpty());
        Stream<NodeSettings> sameAddress = own.isEmpty() ? Stream.empty() : byAddress.get(own).stream();
        return Stream.concat(sameAddress, alike.stream().filter(some -> some.stream().limit(2).anyMatch(fails))
                .flatMap(List::stream))
            .distinct().sorted(Comparator.comparingInt(NodeSettings::id)).toList();
    }
}
