package kraftaudit.replay.raft;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.AddRaftVoterResponseData;
import org.apache.kafka.common.message.RemoveRaftVoterResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.raft.RaftUtil;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.raft.errors.RaftException;

/** Changes the voters at random, and causes and repairs faults. Faults are far more common here than in practice. */
final class Operator {
    private static final int FIRST_ACTION_MS = 12_000;
    private static final int ADD_TIMEOUT_MS = 30_000;

    private final RaftHistory history;
    private final Random random;
    private boolean isAtWork;

    Operator(RaftHistory history) {
        this.history = history;
        random = history.random();
    }

    void begin() {
        history.events().after(FIRST_ACTION_MS, () -> {
            isAtWork = true;
            act();
        });
    }

    void leave() {
        isAtWork = false;
    }

    private void act() {
        if (!isAtWork) {
            return;
        }
        double dice = random.nextDouble();
        if (dice < 0.5 && history.scenario().kind() == Kind.LOST_CHANGES) {
            any(Controller::leads).ifPresent(this::loseChange);
            history.events().after(2 * history.scenario().fetchTimeout() + random.nextInt(4000), this::repairAll);
            return;
        }
        if (dice < 0.6 && history.scenario().kind() == Kind.LATE_RETURN) {
            any(Controller::leads).ifPresentOrElse(this::returnLate, this::repairAll);
            return;
        }
        if (dice < 0.4 && history.scenario().kind() == Kind.LOST_ANSWERS) {
            any(Controller::leads).ifPresent(this::loseLargeAnswers);
            history.events().after(random.nextInt(12 * history.scenario().fetchTimeout()), this::repairAll);
            return;
        }
        actAsUsual(dice);
    }

    private void actAsUsual(double dice) {
        if (dice < 0.45) {
            any(Controller::leads).ifPresent(this::changeVoters);
        } else if (dice < 0.55 && history.scenario().kind() == Kind.MAJORITY_BEHIND) {
            holdFollowersBack();
        } else if (dice < 0.6 && history.scenario().kind() == Kind.BACKLOG) {
            any(Controller::leads).ifPresent(this::buildBacklog);
        } else if (dice < 0.7) {
            any(Controller::isUp).ifPresent(this::strike);
        } else {
            any(node -> node.hasRun() && (!node.isUp() || node.isFrozen() || !node.link().isHealthy())).ifPresent(this::repair);
        }
        history.events().after(200 + random.nextInt(3 * history.scenario().fetchTimeout()), this::act);
    }

    /** Faults matter most when a node has just written a voters record. */
    void sawVotersRecord(Controller node) {
        if (!isAtWork || random.nextDouble() > history.scenario().danger() / 3) {
            return;
        }
        if (random.nextBoolean()) {
            node.losePowerAfterPoll();
        } else {
            history.events().after(random.nextInt(6),
                () -> any(Controller::isUp).filter(any -> isAtWork).ifPresent(this::strike));
        }
    }

    /** Only a removal is written without an answer from another node. */
    private void loseChange(Controller leader) {
        history.say(leader + " is cut off");
        leader.link().cut();
        List<ReplicaKey> voters = history.truth().lastRecordedVoters();
        history.events().after(random.nextInt(history.scenario().fetchTimeout()), () -> {
            if (leader.leads() && !voters.isEmpty()) {
                ReplicaKey voter = voters.get(random.nextInt(voters.size()));
                ask(leader, "the removal of controller " + voter.id(), RaftUtil.removeVoterRequest(history.clusterId(), voter));
            }
        });
        if (random.nextBoolean()) {
            history.events().after(random.nextInt(2 * history.scenario().fetchTimeout()),
                () -> Optional.of(leader).filter(Controller::isUp).ifPresent(this::strike));
        }
    }

    private void repairAll() {
        if (isAtWork) {
            history.controllers().stream().filter(Controller::hasRun).forEach(this::repair);
            history.events().after(random.nextInt(4 * history.scenario().fetchTimeout()), this::act);
        }
    }

    private void holdFollowersBack() {
        boolean losesAnswers = random.nextBoolean();
        history.say("all followers " + (losesAnswers ? "lose their answers" : "get a slow link"));
        for (Controller node : history.controllers().stream().filter(one -> one.isUp() && !one.leads()).toList()) {
            if (losesAnswers) {
                node.link().loseAnswers(0);
            } else {
                node.link().slowDown(450);
            }
        }
    }

    /** A full answer takes between 0.3 and 1.6 s. Often, a voter change has to wait behind the batches. */
    private void buildBacklog(Controller leader) {
        history.say(leader + " writes large batches, and its followers get slow links");
        history.controllers().stream().filter(one -> one.isUp() && !one.leads())
            .forEach(one -> one.link().narrow(RaftHistory.FETCH_BYTES * 10 / (3 + random.nextInt(14))));
        for (int batch = 5 + random.nextInt(30); batch > 0; batch--) {
            int bytes = 1000 + random.nextInt(RaftHistory.FETCH_BYTES * 3 / 4);
            leader.later(leader.process(), 40L * batch, () -> leader.writer().writeLarge(bytes));
        }
        maybeChangeVoters(leader);
    }

    /** As with a wrong MTU. The fetches still arrive, so the leader does not resign. */
    private void loseLargeAnswers(Controller leader) {
        history.say(leader + " writes a large batch, and its followers lose large answers");
        history.controllers().stream().filter(one -> one.isUp() && !one.leads()).forEach(one -> one.link().loseAnswers(1400));
        leader.writer().writeLarge(2000);
        maybeChangeVoters(leader);
    }

    /** The first followers miss the burst, which the others commit. Those then stop, just as the first ones return. */
    private void returnLate(Controller leader) {
        List<Controller> followers = history.controllers().stream()
            .filter(one -> one.isUp() && !one.leads() && history.truth().lastVoters().contains(one.id())).toList();
        List<Controller> late = followers.subList(0, followers.size() / 2);
        late.forEach(node -> node.kill(false));
        history.say(leader + " writes large batches");
        for (int batch = 8 + random.nextInt(6); batch > 0; batch--) {
            leader.later(leader.process(), 40L * batch, () -> leader.writer().writeLarge(RaftHistory.FETCH_BYTES * 3 / 4));
        }
        history.events().after(30_000 + random.nextInt(10_000), () -> {
            if (isAtWork) {
                late.forEach(node -> node.link().narrow(RaftHistory.FETCH_BYTES * 10 / (10 + random.nextInt(12))));
                late.forEach(Controller::start);
                followers.stream().skip(late.size()).forEach(Controller::stop);
                maybeChangeVoters(leader);
                history.events().after(10_000 + random.nextInt(20_000), this::repairAll);
            }
        });
    }

    private void maybeChangeVoters(Controller leader) {
        if (random.nextBoolean()) {
            leader.later(leader.process(), random.nextInt(5000), () -> any(Controller::leads).ifPresent(this::changeVoters));
        }
    }

    /** The followers are frozen for a part of the fetch timeout, so the change stalls, and then goes through. */
    void changeVotersOnceMore() {
        history.say("the followers freeze for a moment");
        List<Controller> followers = history.controllers().stream().filter(one -> one.isUp() && !one.leads()).toList();
        followers.stream().filter(any -> random.nextBoolean()).forEach(Controller::freeze);
        int frozen = random.nextInt(history.scenario().fetchTimeout());
        history.events().after(frozen / 3, () -> any(Controller::leads).ifPresent(this::changeVoters));
        history.events().after(frozen, () -> followers.forEach(Controller::thaw));
    }

    private void strike(Controller node) {
        switch (random.nextInt(6)) {
            case 0 -> node.kill(false);
            case 1 -> node.kill(true);
            case 2 -> node.stop();
            case 3 -> {
                history.say(node + " freezes");
                node.freeze();
            }
            case 4 -> {
                history.say(node + " is cut off");
                node.link().cut();
            }
            default -> {
                history.say(node + " gets a slow link");
                node.link().slowDown(50 + random.nextInt(400));
            }
        }
    }

    private void repair(Controller node) {
        node.link().repair();
        if (node.isUp()) {
            history.say(node + " is well again");
            node.thaw();
            return;
        }
        if (history.scenario().has(Scenario.Feature.NEW_DISKS) && node.hasRun() && random.nextInt(3) == 0) {
            history.say(node + " gets a new disk");
            node.disk().format(node.id(), history.newId(), history.clusterId(), true, Optional.empty());
        }
        node.start();
    }

    private void changeVoters(Controller leader) {
        List<ReplicaKey> voters = history.truth().lastRecordedVoters();
        if (voters.isEmpty()) {
            upgrade(leader);
            return;
        }
        Controller node = any(all -> true).orElseThrow();
        Optional<ReplicaKey> voter = voters.stream().filter(key -> key.id() == node.id()).findFirst();
        if (voter.isPresent()) {
            ask(leader, "the removal of " + node, RaftUtil.removeVoterRequest(history.clusterId(), voter.get()));
        } else if (node.isUp()) {
            ask(leader, "the addition of " + node,
                RaftUtil.addVoterRequest(history.clusterId(), ADD_TIMEOUT_MS, node.key(), node.endpoints(), true));
        } else {
            repair(node);
        }
    }

    private void upgrade(Controller leader) {
        try {
            leader.upgradeToDynamic();
            history.say(leader + " raises kraft.version");
        } catch (ApiException | RaftException refused) {
            history.say(leader + " refuses to raise kraft.version: " + refused.getMessage());
        }
    }

    private void ask(Controller leader, String what, ApiMessage request) {
        history.say(leader + " is asked for " + what);
        leader.handle(request, answer -> {
            short code = answer instanceof AddRaftVoterResponseData added ? added.errorCode()
                : ((RemoveRaftVoterResponseData) answer).errorCode();
            history.say(what + " is answered: " + Errors.forCode(code));
        });
    }

    private Optional<Controller> any(Predicate<Controller> test) {
        List<Controller> nodes = history.controllers().stream().filter(test).toList();
        return nodes.isEmpty() ? Optional.empty() : Optional.of(nodes.get(random.nextInt(nodes.size())));
    }
}
