package kraftaudit.audit.views.timeline.lanes;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import kraftaudit.audit.views.timeline.Clocks;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.Transaction;

/**
 * Transactions, registrations of brokers and controllers, and records that are unknown, undecodable or look like another
 * type.
 */
final class RecordLanes {
    private RecordLanes() {
    }

    static List<Lane> of(CaptureHistory history, Clocks clocks) {
        List<Lane> lanes = new ArrayList<>();
        // There are only a few different labels, and a million records can share them.
        Map<String, String> labels = new HashMap<>();
        UnaryOperator<String> shared = label -> labels.computeIfAbsent(label, first -> first);
        for (Branch branch : history.branches()) {
            long first = branch.forkOffset().orElse(0);
            Map<Event, String> copies = new IdentityHashMap<>();
            branch.state().events().forEach(s -> copies.put(s.event(), s.copy()));
            List<Item> transactions = branch.state().transactions().stream().filter(transaction -> transaction.begin().at()
                    .offset() >= first).map(transaction -> transaction(branch, transaction,
                    copies.getOrDefault(transaction.begin(), ""))).toList();
            add(lanes, branch, clocks, "transactions", transactions);
            List<Item> brokers = new ArrayList<>();
            List<Item> controllers = new ArrayList<>();
            List<Item> others = new ArrayList<>();
            for (LogState.Sourced sourced : branch.state().events()) {
                if (sourced.event().at().offset() >= first) {
                    switch (sourced.event()) {
                        case Event.OfBroker event -> brokers.add(record(sourced, shared.apply(broker(event))));
                        case Event.OfController event -> controllers.add(record(sourced, shared.apply(controller(event))));
                        case Event.Unusable event ->
                            unusable(event).map(shared).ifPresent(label -> others.add(record(sourced, label)));
                        case Event.UnknownControl event ->
                            others.add(record(sourced, shared.apply("control record of unknown type " + event.type())));
                        case Event.Control _, Event.OfCluster _, Event.OfTransaction _ -> { }
                    }
                }
            }
            add(lanes, branch, clocks, "brokers", brokers);
            add(lanes, branch, clocks, "controllers", controllers);
            add(lanes, branch, clocks, "other records", others);
        }
        return lanes;
    }

    private static void add(List<Lane> lanes, Branch branch, Clocks clocks, String name, List<Item> items) {
        if (!items.isEmpty()) {
            String of = Timeline.ofBranch(branch);
            String row = of.isEmpty() ? name : name + ", " + of;
            lanes.add(new Lane(Subject.of(Subject.Type.RECORDS, branch), row, row, of, "", clocks.of(branch), items));
        }
    }

    private static Item transaction(Branch branch, Transaction transaction, String copy) {
        RecordAt begin = transaction.begin().at();
        long to = Math.max(begin.offset() + 1, transaction.end().map(end -> end.offset() + 1).orElse(branch.held().endOffset()));
        String name = transaction.begin().name().map(n -> "transaction \"" + n + "\"").orElse("transaction");
        return new Item(Kind.TRANSACTION, begin.offset(), to, begin.timestamp(),
            transaction.end().map(RecordAt::timestamp).orElse(-1L),
            Optional.empty(), name + ", " + transaction.outcome().name().toLowerCase(Locale.ROOT).replace('_', ' '),
            Places.locator(copy, begin.offset(), begin.place()));
    }

    private static Item record(LogState.Sourced sourced, String label) {
        RecordAt at = sourced.event().at();
        return new Item(Kind.RECORD, at.offset(), at.offset() + 1, at.timestamp(), at.timestamp(), Optional.empty(), label,
            Places.locator(sourced));
    }

    private static String broker(Event.OfBroker event) {
        return switch (event) {
            case Event.RegisterBroker r -> "RegisterBrokerRecord: broker " + r.brokerId() + ", broker epoch " + r.brokerEpoch()
                + (r.fenced() ? ", fenced" : "");
            case Event.UnregisterBroker u -> "UnregisterBrokerRecord: broker " + u.brokerId();
            case Event.BrokerRegistrationChange c -> "BrokerRegistrationChangeRecord: broker " + c.brokerId()
                + (c.fenced() > 0 ? ", fenced" : c.fenced() < 0 ? ", unfenced" : "")
                + (c.controlledShutdown() > 0 ? ", in controlled shutdown" : "");
            case Event.FenceBroker f -> "FenceBrokerRecord: broker " + f.brokerId();
            case Event.UnfenceBroker u -> "UnfenceBrokerRecord: broker " + u.brokerId();
            case Event.ProducerIds p -> "ProducerIdsRecord: broker " + p.brokerId();
        };
    }

    private static String controller(Event.OfController event) {
        return switch (event) {
            case Event.RegisterController r -> "RegisterControllerRecord: controller " + r.controllerId();
            case Event.UnregisterController u -> "UnregisterControllerRecord: controller " + u.controllerId();
        };
    }

    private static Optional<String> unusable(Event.Unusable event) {
        return switch (event) {
            case Event.UnknownRecord u -> Optional.of("record of unknown key " + u.apiKey() + ", version " + u.version());
            case Event.Undecodable u -> Optional.of("record that cannot be decoded: " + u.found() + ", expected " + u.expected());
            case Event.Lookalike l -> Optional.of("record with key " + l.apiKey() + " that looks like another type");
            case Event.FirstOfType _ -> Optional.empty();
        };
    }
}
