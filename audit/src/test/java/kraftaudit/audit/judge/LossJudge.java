package kraftaudit.audit.judge;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.judge.Account.LossFact;
import kraftaudit.audit.judge.Truth.Loss;

/**
 * Compares a reported loss with the messages that were not read back. No file shows which messages were acknowledged, so a fact
 * may count those that timed out as well.
 */
record LossJudge(Played played, Account account) {
    /** The clients only know when they sent a message, and when its answer came or timed out. */
    private static final long REQUEST_MS = 1500;

    Ruling judge(LossFact fact) {
        String text = "%s %s offsets %s to %s, count %s, leader %s".formatted(fact.partition(),
            fact.certain() ? "lost" : "may have lost", fact.firstOffset(), fact.lastOffset(), fact.count(), fact.leader());
        if (!isOfClients(fact)) {
            return Ruling.unobserved(text, "no client wrote to it");
        }
        List<Loss> real = played.truth().losses().stream().filter(loss -> loss.partition().equals(fact.partition()))
            .filter(loss -> fact.leader() == null || loss.leader() == fact.leader()).toList();
        Optional<String> flaw = real.stream().flatMap(this::leftOut).findFirst()
            .map(offset -> "the acknowledged message at offset " + offset + " is lost too");
        if (fact.certain() && real.stream().noneMatch(loss -> explains(loss, fact))) {
            flaw = Optional.of("really " + (real.isEmpty() ? "nothing" : real.stream().map(LossJudge::words).toList()));
        }
        if (flaw.isEmpty() && fact.certain() && real.stream().noneMatch(loss -> explains(loss, fact) && isDated(loss, fact))) {
            flaw = Optional.of("they were written at other times than " + fact.written());
        }
        return flaw.map(reason -> Ruling.isFalse(text, reason)).orElse(Ruling.isTrue(text));
    }

    private static boolean isDated(Loss loss, LossFact fact) {
        return fact.written().first() <= loss.written().first() + REQUEST_MS
            && fact.written().last() >= loss.written().last() - REQUEST_MS;
    }

    private boolean isOfClients(LossFact fact) {
        return played.truth().partitions().stream().anyMatch(partition -> partition.name().equals(fact.partition()));
    }

    /** Each message without an answer can account for one offset that the clients know nothing about. */
    private static boolean explains(Loss loss, LossFact fact) {
        long known = offsetsOf(loss).filter(offset -> covers(fact, offset)).count();
        long most = known + loss.unanswered();
        boolean hasRange = fact.firstOffset() != null && fact.lastOffset() != null;
        return most > 0 && (!hasRange || fact.lastOffset() - fact.firstOffset() < most)
            && (fact.count() == null || fact.count() <= most
                && fact.count() >= loss.acknowledged().stream().filter(offset -> covers(fact, offset)).count());
    }

    /** The lost messages that lie outside the offsets of every fact. A loss that went on during the copy has no end yet. */
    private Stream<Long> leftOut(Loss loss) {
        return loss.acknowledged().stream()
            .filter(_ -> played.losses().contains(loss) && loss.written().last() < played.window().last())
            .filter(offset -> account.losses().stream()
                .noneMatch(fact -> loss.partition().equals(fact.partition()) && covers(fact, offset)));
    }

    private static boolean covers(LossFact fact, long offset) {
        return (fact.firstOffset() == null || fact.firstOffset() <= offset)
            && (fact.lastOffset() == null || offset <= fact.lastOffset());
    }

    private static Stream<Long> offsetsOf(Loss loss) {
        return Stream.concat(loss.acknowledged().stream(), loss.unacknowledged().stream());
    }

    static String words(Loss loss) {
        List<Long> offsets = offsetsOf(loss).sorted().toList();
        return "leader %d lost %d acknowledged and %d other messages%s, and perhaps %d without an answer".formatted(loss.leader(),
            loss.count(), loss.unacknowledged().size(),
            offsets.isEmpty() ? "" : " at offsets " + offsets.getFirst() + " to " + offsets.getLast(), loss.unanswered());
    }
}
