package kraftaudit.audit.raft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.KraftAudit;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.answers.Reconfiguration;
import kraftaudit.reader.ArchiveRefused;
import kraftaudit.reader.NothingFound;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.raft.RaftHistory;
import kraftaudit.replay.raft.Score;
import kraftaudit.replay.raft.Score.Logs;
import kraftaudit.replay.raft.Score.Question;
import kraftaudit.replay.raft.Score.Result;
import kraftaudit.replay.raft.Truth;

/** Looks for a PASS that a history does not deserve. No assumption excuses one. */
record VerdictJudge(RaftHistory.Played history, Logs logs, Score score) {
    private static final Map<String, String> STATEMENT = Map.of("unwitnessed", "so that only the voters are judged");

    /** A lost change that is listed may pass, if it was repeated. */
    private record Pass(Compliance verdict, List<Reconfiguration> changes) {
        boolean lists(Truth.Written lost) {
            return changes.stream().anyMatch(change -> change.outcome() == Reconfiguration.Outcome.LOST
                && change.offset().equals(OptionalLong.of(lost.offset())) && change.after().equals(lost.ids()));
        }
    }

    /**
     * @param written the changes that the copies show
     * @param present the earliest time that the end of the copies can stand for
     */
    void judge(List<QuorumChange> written, long present) throws IOException {
        Set<List<Integer>> truths = history.truth().votersBetween(present, history.lastCopied());
        List<List<Integer>> wrong = written.stream().skip(Math.max(0, written.size() - 2))
            .flatMap(change -> Stream.of(change.before(), change.after())).distinct()
            .filter(voters -> !voters.isEmpty() && !truths.contains(voters)).toList();
        for (List<Integer> voters : wrong) {
            ComplianceRequest request = ComplianceRequest.DEFAULT.withExpectedVoters(voters).withAccepted(STATEMENT);
            add(Question.CHECK, pass(nodes(), request).isPresent(), "PASS for " + voters);
        }
        for (Truth.Written lost : history.truth().lostBy(history.lastCopied())) {
            List<Path> others = nodes().stream().filter(node -> !node.endsWith("node" + lost.leader())).toList();
            for (List<Path> copies : Stream.of(nodes(), others).filter(some -> !some.isEmpty()).distinct().toList()) {
                boolean isHidden = pass(copies, ComplianceRequest.DEFAULT)
                    .filter(pass -> includes(pass.verdict(), lost) && !pass.lists(lost)).isPresent();
                add(Question.LOST_CHANGE_PASSES, isHidden, "PASS for " + copies.size() + " copies in spite of " + lost);
            }
        }
    }

    /** Retention can have deleted that time, and the copies can end before it. */
    private boolean includes(Compliance pass, Truth.Written lost) {
        long margin = history.scenario().skew();
        return pass.from().orElseThrow().toEpochMilli() <= lost.time() - margin
            && lost.time() + margin <= pass.until().orElseThrow().toEpochMilli();
    }

    private List<Path> nodes() throws IOException {
        try (Stream<Path> nodes = Files.list(history.copies())) {
            return nodes.sorted().toList();
        }
    }

    private Optional<Pass> pass(List<Path> copies, ComplianceRequest request) throws IOException {
        Pipe.Settings settings = history.wasStopped() ? Pipe.Settings.defaults().withStoppedNodes() : Pipe.Settings.defaults();
        try (KraftAudit audit = KraftAudit.read(copies, settings)) {
            List<Compliance> all = audit.check(request);
            return all.stream().allMatch(one -> one.verdict() == Compliance.Result.PASS)
                ? Optional.of(new Pass(all.get(0), audit.voterChanges(audit.clusters().get(0)))) : Optional.empty();
        } catch (NothingFound nothing) {
            return Optional.empty();
        } catch (ArchiveRefused unreadable) {
            throw new IOException(unreadable);
        }
    }

    private void add(Question question, boolean isWrong, String detail) {
        score.add(history.seed(), history.scenario().kind(), question, logs, isWrong ? Result.WRONG : Result.RIGHT,
            () -> history.scenario().features() + " " + detail);
    }
}
