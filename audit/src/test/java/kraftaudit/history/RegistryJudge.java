package kraftaudit.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.replay.Branch;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.quorum.evidence.Registry;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.StateFold;
import org.apache.kafka.metadata.BrokerRegistration;

/** After every batch, the brokers of the rules, {@code describe} and {@code recover} are Kafka's, and those of {@code state}. */
record RegistryJudge(Trial trial, Map<String, Long> figures) {
    void judge() throws IOException {
        Branch main = trial.analysis().cluster().main().orElseThrow();
        Registry registry = Registry.of(trial.analysis().cluster(), main);
        try (StateFold fold = trial.analysis().replay(main, true)) {
            for (int batch : trial.held()) {
                fold.advance(trial.endOffset(batch), Change.Listener.NONE);
                judge(registry.advance(trial.endOffset(batch)), fold, trial.image(batch).cluster().brokers());
            }
        }
    }

    private void judge(Registry registry, StateFold fold, Map<Integer, BrokerRegistration> truth) {
        String where = " at " + fold.position();
        assertEquals(fold.isComplete(), registry.isComplete(), "complete" + where);
        List<Integer> unfenced = truth.keySet().stream().filter(id -> !truth.get(id).fenced()).sorted().toList();
        List<Integer> told = registry.unfenced();
        assertTrue(registry.isComplete() ? unfenced.equals(told) : unfenced.containsAll(told),
            () -> "unfenced are " + unfenced + ", not " + told + where);
        fold.state().entities(Kind.BROKER).map(entity -> Broker.of(fold.state(), entity))
            .filter(broker -> broker.phase() == Broker.Phase.ONLINE)
            .forEach(broker -> assertTrue(told.contains(broker.id()), () -> "only state has broker " + broker.id() + where));
        truth.forEach((id, real) -> {
            Optional<Long> epoch = registry.broker(id).map(Registry.Broker::epoch);
            if (epoch.isPresent() || registry.knowsAllBrokers()) {
                assertEquals(Optional.of(real.epoch()), epoch, () -> "epoch of broker " + id + where);
                figures.merge("registrations equal", 1L, Long::sum);
            }
        });
    }
}
