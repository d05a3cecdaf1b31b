package kraftaudit.audit.rules.catalogue;

import static kraftaudit.audit.facts.Severity.VIOLATION;
import static kraftaudit.audit.rules.catalogue.RuleRows.rule;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.facts.words.RegistrationWords;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.audit.rules.Need;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.quorum.evidence.Registry;

/** M06 and M07: what brokers get from the controller, epochs and blocks of producer ids. */
final class BrokerRules {
    static final List<Rule> ROWS = List.of(
        rule(RuleId.M06, "Every record about a broker carries the epoch of its registration", VIOLATION, Set.of(Need.LOG),
        BrokerRules::epochs),
        rule(RuleId.M07, "Producer id blocks never go backwards", VIOLATION, Set.of(Need.LOG), ProducerIdBlocks::check));

    private BrokerRules() {
    }

    private static void epochs(ClusterInput input, Verdict verdict) {
        for (ClusterInput.Own own : input.lineages()) {
            Registry registry = Registry.of(input.cluster(), own.branch());
            Set<Wrong> reported = new HashSet<>();
            for (LogState.Sourced sourced : own.events()) {
                said(sourced.event()).ifPresent(said ->
                    judge(registry.advance(sourced.event().at().offset()), sourced, said, reported, verdict));
            }
        }
        verdict.otherwise("no record refers to a registered broker");
    }

    /** A wrong epoch, and the offset of the registration that it does not fit; -1 if there is none. */
    private record Wrong(int broker, long epoch, long registered) {
    }

    /** The broker epoch in a record. */
    private record Said(String record, int broker, long epoch) {
    }

    private static Optional<Said> said(Event event) {
        switch (event) {
            case Event.BrokerRegistrationChange c -> {
                return Optional.of(new Said("BrokerRegistrationChangeRecord" + (c.fenced() < 0 ? " (unfences)" : ""),
                    c.brokerId(), c.brokerEpoch()));
            }
            case Event.FenceBroker f -> {
                return Optional.of(new Said("FenceBrokerRecord", f.brokerId(), f.brokerEpoch()));
            }
            case Event.UnfenceBroker u -> {
                return Optional.of(new Said("UnfenceBrokerRecord", u.brokerId(), u.brokerEpoch()));
            }
            case Event.UnregisterBroker u -> {
                return Optional.of(new Said("UnregisterBrokerRecord", u.brokerId(), u.brokerEpoch()));
            }
            case Event.ProducerIds p when p.brokerEpoch() >= 0 -> {
                // A migration from ZooKeeper assigns ids that no KRaft broker requested, with epoch -1.
                return Optional.of(new Said("ProducerIdsRecord", p.brokerId(), p.brokerEpoch()));
            }
            case Event.Control _, Event.OfCluster _, Event.OfTransaction _, Event.RegisterBroker _, Event.ProducerIds _,
                Event.OfController _, Event.Unusable _ -> { }
        }
        return Optional.empty();
    }

    private static void judge(Registry registry, LogState.Sourced sourced, Said said, Set<Wrong> reported, Verdict verdict) {
        Optional<Registry.Broker> now = registry.broker(said.broker());
        if (now.isEmpty() && (!registry.knowsAllBrokers() || sourced.event() instanceof Event.ProducerIds)) {
            return;
        }
        verdict.examined();
        // Report each pair of epochs only once, however many heartbeats there were.
        if ((now.isEmpty() || now.get().epoch() != said.epoch())
            && reported.add(new Wrong(said.broker(), said.epoch(), now.map(one -> one.registration().from()).orElse(-1L)))) {
            verdict.brokenBy(List.of(said.broker()), Where.event(sourced), "broker " + said.broker(),
                now.map(one -> "broker epoch " + one.epoch() + ", registered " + RegistrationWords.source(one.registration()))
                    .orElse("a registration of the broker"),
                said.record() + " with broker epoch " + said.epoch() + (now.isEmpty() ? ", but the broker is not registered" : "")
                + "; its checksum is correct, so it was written like this and is not damaged");
        }
    }
}
