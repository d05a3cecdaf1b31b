package kraftaudit.audit.judge.play;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kraftaudit.audit.judge.Truth.Stretch;
import kraftaudit.audit.judge.Truth.Term;
import kraftaudit.audit.judge.When;
import kraftaudit.audit.judge.play.Network.Listener;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.requests.DescribeQuorumRequest;

/** Asks every controller for the high watermark. A healthy leader appends and commits a record twice a second. */
final class QuorumWatch implements AutoCloseable {
    private static final int IDLE_INTERVAL_MS = 500;
    private static final int STALL_MS = 1300;
    private static final int LATE_MS = 1000;

    /** @param logEnds of each voter, as far as the leader knows */
    record Sample(long sent, long answered, int epoch, int leader, long highWatermark, Map<Integer, Long> logEnds) {
        List<Integer> voters() {
            return logEnds.keySet().stream().sorted().toList();
        }

        long logEnd() {
            return logEnds.getOrDefault(leader, highWatermark);
        }
    }

    private final List<Caller> controllers;
    private final List<Sample> samples = new ArrayList<>();

    QuorumWatch(Network network, Starvation starvation) {
        controllers = Plot.CONTROLLERS.stream()
            .map(node -> new Caller(network.boundPort(node, Listener.CONTROLLER), 1, starvation.ofNode(node))).toList();
    }

    void poll(Executor threads) {
        controllers.forEach(controller -> threads.execute(() -> ask(controller)));
    }

    private void ask(Caller controller) {
        long sent = System.currentTimeMillis();
        if (controller.ask(DescribeQuorumRequest.singletonRequest(Topic.CLUSTER_METADATA_TOPIC_PARTITION), 1,
            new DescribeQuorumResponseData()) instanceof Caller.Answered<DescribeQuorumResponseData>(var response)) {
            response.topics().stream().flatMap(topic -> topic.partitions().stream()).filter(quorum -> quorum.errorCode() == 0)
                .forEach(quorum -> add(new Sample(sent, System.currentTimeMillis(), quorum.leaderEpoch(), quorum.leaderId(),
                    quorum.highWatermark(), quorum.currentVoters().stream()
                        .collect(Collectors.toMap(ReplicaState::replicaId, ReplicaState::logEndOffset)))));
        }
    }

    private synchronized void add(Sample sample) {
        samples.add(sample);
    }

    synchronized List<Sample> samples() {
        return samples.stream().sorted(Comparator.comparingLong(Sample::answered)).toList();
    }

    /** Whether a leader has just said that all its voters have caught up. */
    boolean isHealthy() {
        return samples().reversed().stream().limit(1).anyMatch(last -> System.currentTimeMillis() - last.sent() < LATE_MS
            && last.highWatermark() > 0 && last.logEnds().values().stream().allMatch(end -> end >= last.highWatermark() - 1));
    }

    int leader() {
        return samples().getLast().leader();
    }

    static List<Term> terms(List<Sample> samples) {
        List<Term> terms = new ArrayList<>();
        Map<Integer, Integer> lastOfEpoch = new LinkedHashMap<>();
        for (Sample sample : samples) {
            Integer place = lastOfEpoch.get(sample.epoch());
            if (place != null && terms.get(place).voters().equals(sample.voters())) {
                terms.set(place, new Term(sample.epoch(), sample.leader(), sample.voters(),
                    When.between(terms.get(place).seen().first(), sample.answered())));
            } else {
                lastOfEpoch.put(sample.epoch(), terms.size());
                terms.add(new Term(sample.epoch(), sample.leader(), sample.voters(),
                    When.between(sample.answered(), sample.answered())));
            }
        }
        return terms;
    }

    /** A stall begins between the last commit and the moment at which the next one was due. */
    static List<Stretch> stalls(List<Sample> samples, long end) {
        List<Sample> rises = new ArrayList<>();
        for (Sample sample : samples) {
            if (rises.isEmpty() || sample.highWatermark() > rises.getLast().highWatermark()) {
                rises.add(sample);
            }
        }
        return gaps(rises, end, rise -> When.between(justBefore(rise), rise.answered() + IDLE_INTERVAL_MS + Observer.TICK_MS));
    }

    private static List<Stretch> gaps(List<Sample> good, long end, Function<Sample, When> beginAfter) {
        List<Stretch> gaps = new ArrayList<>();
        for (int i = 0; i < good.size(); i++) {
            When until = i + 1 < good.size() ? When.between(justBefore(good.get(i + 1)), good.get(i + 1).answered()) : null;
            if ((until == null ? end : until.last()) - good.get(i).answered() > STALL_MS) {
                gaps.add(new Stretch(beginAfter.apply(good.get(i)), until));
            }
        }
        return gaps;
    }

    private static long justBefore(Sample sample) {
        return sample.sent() - Observer.TICK_MS;
    }

    /** A voter keeps up if it has what was committed at the poll before. */
    static List<Stretch> noneToSpare(List<Sample> samples, long end) {
        List<Sample> withSpare = IntStream.range(1, samples.size()).filter(i -> samples.get(i).logEnds().values().stream()
                .filter(logEnd -> logEnd >= Math.max(samples.get(i - 1).highWatermark(), samples.get(i).logEnd() - 2))
                .count() > samples.get(i).voters().size() / 2 + 1)
            .mapToObj(samples::get).toList();
        return gaps(withSpare, end, last -> When.between(last.sent() - STALL_MS, last.answered() + Observer.TICK_MS));
    }

    /** From the first record that was late until the last such record was committed. */
    static List<Stretch> lateCommits(List<Sample> samples, long end) {
        List<Stretch> late = new ArrayList<>();
        for (Sample sample : samples) {
            When committed = samples.stream().filter(later -> later.answered() >= sample.answered())
                .filter(later -> later.highWatermark() >= sample.logEnd()).findFirst()
                .map(later -> When.between(justBefore(later), later.answered())).orElse(null);
            if ((committed == null ? end : committed.last()) - sample.answered() > LATE_MS) {
                boolean goesOn = !late.isEmpty() && (late.getLast().until() == null
                    || late.getLast().until().last() >= sample.sent());
                late.add(new Stretch(goesOn ? late.removeLast().from()
                    : When.between(justBefore(sample) - IDLE_INTERVAL_MS, sample.answered() + LATE_MS), committed));
            }
        }
        return late;
    }

    @Override
    public void close() {
        controllers.forEach(Caller::close);
    }
}
