package kraftaudit.audit.rules.catalogue;

import static kraftaudit.audit.facts.Severity.NOTE;
import static kraftaudit.audit.facts.Severity.VIOLATION;
import static kraftaudit.audit.rules.catalogue.RuleRows.rule;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.audit.rules.Need;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.Transaction;
import kraftaudit.replay.quorum.clusterid.ClusterIdSpans;

/** T: transactions (KIP-868), and the records with which a log begins. */
final class TransactionRules {
    static final List<Rule> ROWS = List.of(
        rule(RuleId.T01, "No transaction begins inside another or ends without a beginning", VIOLATION, Set.of(Need.LOG),
            TransactionRules::paired),
        rule(RuleId.T02, "Every transaction takes effect", NOTE, Set.of(Need.LOG), TransactionRules::takesEffect),
        rule(RuleId.T03, "A log begins with metadata.version, in a transaction from level 13 on", NOTE, Set.of(Need.LOG),
        TransactionRules::bootstrap));

    /** 3.6-IV1, the first level with metadata transactions. */
    private static final int FIRST_WITH_TRANSACTIONS = 13;
    private static final int NO_OP = 20;
    private static final int SHOWN = 5;

    private TransactionRules() {
    }

    private static void paired(ClusterInput input, Verdict verdict) {
        for (ClusterInput.Own own : input.lineages()) {
            Set<Long> ends = new HashSet<>();
            Marks marks = new Marks(own);
            List<Transaction> transactions = own.branch().state().transactions();
            for (int i = 0; i < transactions.size(); i++) {
                Transaction transaction = transactions.get(i);
                transaction.end().ifPresent(end -> ends.add(end.offset()));
                if (own.has(transaction.begin().at().offset())) {
                    verdict.examined();
                    if (transaction.outcome() == Transaction.Outcome.BEGUN_AGAIN) {
                        long next = transactions.get(i + 1).begin().at().offset();
                        verdict.broken(marks.begin(transaction), "transaction" + name(transaction),
                            "an end before the next begins",
                            "another transaction begins inside it, at " + next + marks.hidden(transaction, next));
                    } else if (transaction.outcome() == Transaction.Outcome.CUT_BY_UNKNOWN) {
                        verdict.undecided("how the transaction that begins at " + transaction.begin().at().offset()
                            + " ends, as the log is damaged after it");
                    }
                }
            }
            HeldOffsets line = own.branch().held();
            boolean cut = transactions.stream().anyMatch(t -> t.outcome() == Transaction.Outcome.CUT_BY_UNKNOWN);
            long known = line.startOffset() > 0 || cut ? -1
                : line.gaps().stream().findFirst().map(EpochRange::baseOffset).orElse(line.endOffset());
            for (LogState.Sourced sourced : own.events().of(Event.EndTransaction.class, Event.AbortTransaction.class)) {
                if (!ends.contains(sourced.event().at().offset())) {
                    unopened(verdict, sourced, sourced.event().at().offset() >= known);
                }
            }
        }
    }

    /** @param hidden whether parts of the log before it are missing, which can include the begin record */
    private static void unopened(Verdict verdict, LogState.Sourced sourced, boolean hidden) {
        long offset = sourced.event().at().offset();
        String what = sourced.event() instanceof Event.EndTransaction ? "EndTransactionRecord" : "AbortTransactionRecord";
        if (hidden) {
            verdict.undecided("which transaction the " + what + " at " + offset
                + " closes, as parts of the log before it are missing");
        } else {
            verdict.examined();
            verdict.broken(Where.event(sourced), what, "an open transaction", "none is open");
        }
    }

    private static void takesEffect(ClusterInput input, Verdict verdict) {
        for (ClusterInput.Own own : input.lineages()) {
            Marks marks = new Marks(own);
            for (Transaction transaction : own.branch().state().transactions()) {
                if (!own.has(transaction.begin().at().offset())) {
                    continue;
                }
                verdict.examined();
                if (transaction.outcome() == Transaction.Outcome.ABORTED) {
                    long end = transaction.end().map(RecordAt::offset).orElse(own.branch().held().endOffset());
                    verdict.broken(marks.begin(transaction), "transaction" + name(transaction), "",
                        "aborted at " + end + marks.hidden(transaction, end));
                } else if (transaction.outcome() == Transaction.Outcome.OPEN_AT_LOG_END) {
                    verdict.broken(marks.begin(transaction), "transaction" + name(transaction), "",
                        "open at the end of the log" + marks.hidden(transaction, own.branch().held().endOffset()));
                }
            }
        }
    }

    /** The information about a log that is needed to describe its transactions. */
    private static final class Marks {
        private final NavigableSet<Long> control = new TreeSet<>();
        private final Map<Long, String> begins = new HashMap<>();

        Marks(ClusterInput.Own own) {
            for (LogState.Sourced sourced : own.branch().state().events().of(Event.LeaderChange.class, Event.Voters.class,
                Event.KRaftVersion.class, Event.UnknownControl.class)) {
                control.add(sourced.event().at().offset());
            }
            for (LogState.Sourced sourced : own.branch().state().events().of(Event.BeginTransaction.class)) {
                begins.put(sourced.event().at().offset(), sourced.copy());
            }
        }

        Where begin(Transaction transaction) {
            RecordAt at = transaction.begin().at();
            return Where.record(begins.getOrDefault(at.offset(), ""), at);
        }

        /**
         * The offsets from the beginning of a transaction to {@code end} (exclusive), without control records, which do take
         * effect.
         */
        String hidden(Transaction transaction, long end) {
            List<String> ranges = new ArrayList<>();
            long count = 0;
            long next = transaction.begin().at().offset();
            for (Iterator<Long> stops = control.subSet(next, end).iterator(); next < end && ranges.size() <= SHOWN;) {
                long stop = stops.hasNext() ? stops.next() : end;
                if (stop > next) {
                    ranges.add(stop - 1 == next ? Long.toString(next) : next + " to " + (stop - 1));
                    count += stop - next;
                }
                next = stop + 1;
            }
            String offsets = String.join(", ", ranges.stream().limit(SHOWN).toList())
                + (ranges.size() > SHOWN ? " and more" : "");
            List<String> audited = transaction.held().stream().map(TransactionRules::audited).flatMap(Optional::stream).distinct()
                .toList();
            return (count == 1 ? ": offset " + offsets + " does not take effect" : ": offsets " + offsets + " do not take effect")
                + (audited.isEmpty() ? "" : ", among them "
                + String.join(", ", audited.stream().limit(SHOWN).toList()) + (audited.size() > SHOWN ? " and more" : ""));
        }
    }

    private static Optional<String> audited(Event event) {
        String at = " at " + event.at().offset();
        return switch (event) {
            case Event.FeatureLevel level -> Optional.of(level.name() + " " + level.level() + at);
            case Event.ClusterId id -> Optional.of("ClusterIdRecord " + id.clusterId() + at);
            case Event.FirstOfType _, Event.Lookalike _ -> Optional.empty();
            case Event.Control _, Event.OfTransaction _, Event.OfBroker _, Event.OfController _,
                Event.Unusable _ -> Optional.of(event.getClass().getSimpleName() + "Record" + at);
        };
    }

    private static String name(Transaction transaction) {
        return transaction.begin().name().map(n -> " \"" + n + "\"").orElse("");
    }

    // ---- T03 ----

    private static void bootstrap(ClusterInput input, Verdict verdict) {
        boolean first = true;
        for (ClusterInput.Own own : input.lineages()) {
            HeldOffsets line = own.branch().held();
            if (line.isEmpty() || line.startOffset() > 0) {
                verdict.notApplicable("no copy holds the beginning of the log");
                continue;
            }
            NavigableMap<Long, Transaction> transactions = new TreeMap<>();
            own.branch().state().transactions().forEach(t -> transactions.put(t.begin().at().offset(), t));
            Optional<LogState.Sourced> data = own.branch().state().events().stream()
                .filter(s -> takesEffect(transactions, s.event())).findFirst();
            long until = data.map(s -> s.event().at().offset()).orElse(line.endOffset());
            if (line.gaps().stream().anyMatch(gap -> gap.baseOffset() < until)) {
                verdict.undecided("which records the log begins with, as parts of it are missing below offset " + until);
            } else if (data.isPresent() && data.get().event() instanceof Event.Undecodable) {
                verdict.undecided("which records the log begins with, as the record at offset " + until + " cannot be decoded");
            } else if (data.isPresent() && (first || own.has(until))) {
                verdict.examined();
                bootstrap(verdict, own.branch().state(), transactions, data.get());
            }
            first = false;
        }
        verdict.otherwise("the log has no metadata records yet");
    }

    /**
     * Whether a data record takes effect: it does not begin or end a transaction, is not a NoOp, and is not in a failed
     * transaction.
     */
    private static boolean takesEffect(NavigableMap<Long, Transaction> transactions, Event event) {
        boolean aside = switch (event) {
            case Event.OfTransaction _, Event.LeaderChange _, Event.Voters _, Event.KRaftVersion _, Event.UnknownControl _,
                Event.Lookalike _ -> true;
            case Event.Undecodable bad -> bad.apiKey().orElse(0) < 0;
            case Event.FirstOfType type -> type.apiKey() == NO_OP || type.apiKey() >= 23 && type.apiKey() <= 25;
            case Event.Control _, Event.OfCluster _, Event.OfBroker _, Event.OfController _, Event.UnknownRecord _ -> false;
        };
        return !aside && around(transactions, event).filter(t -> t.outcome() != Transaction.Outcome.ENDED).isEmpty();
    }

    private static Optional<Transaction> around(NavigableMap<Long, Transaction> transactions, Event event) {
        long offset = event.at().offset();
        return Optional.ofNullable(transactions.lowerEntry(offset)).map(Map.Entry::getValue)
            .filter(t -> t.end().map(end -> end.offset() > offset).orElse(true));
    }

    private static void bootstrap(Verdict verdict, LogState state, NavigableMap<Long, Transaction> transactions,
        LogState.Sourced data) {
        long offset = data.event().at().offset();
        Optional<Event.FeatureLevel> level = state.events().only(Event.FeatureLevel.class)
            .filter(e -> e.at().offset() == offset)
            .filter(e -> e.name().equals(LogState.METADATA_VERSION) || e.name().equals(ClusterIdSpans.CONFLUENT_LEVEL))
                    .findFirst();
        if (level.isEmpty()) {
            verdict.broken(Where.event(data), "first record at " + offset, "metadata.version",
                "another record, as in logs from before 3.3");
        } else if (level.get().level() >= FIRST_WITH_TRANSACTIONS && around(transactions, level.get()).isEmpty()) {
            verdict.broken(Where.event(data), LogState.METADATA_VERSION + " " + level.get().level() + " at " + offset,
                "the bootstrap records in a transaction", "no transaction around it");
        }
    }
}
