package kraftaudit.replay.plan.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.replay.plan.members.Member.Disk;
import kraftaudit.replay.plan.members.Member.Log;
import kraftaudit.replay.plan.members.Member.Process;
import kraftaudit.replay.plan.members.Member.Role;
import kraftaudit.replay.plan.members.Member.Trait;
import kraftaudit.replay.plan.members.Move.Kind;
import kraftaudit.replay.plan.members.Quorum.Ability;
import kraftaudit.replay.plan.members.Quorum.Phase;
import kraftaudit.replay.plan.members.Route.Obstacle;
import kraftaudit.replay.plan.members.States.Sort;
import kraftaudit.written.Sampled;
import kraftaudit.written.Slow;
import kraftaudit.written.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Seeded states, and known mistakes. */
class RoutePlannerTest extends RouteTrials {
    private static final List<Sort> SOUND = List.of(Sort.FOLLOWING, Sort.FOLLOWING, Sort.FOLLOWING);

    @Sampled
    @Test
    void seededStatesOfFourAndFiveVoters() {
        for (int i = 0; i < Sweep.of(3_000); i++) {
            boolean dynamic = random.nextBoolean();
            judge(dynamic, some(Sort.ofVoters(dynamic), i % 4 == 0 ? 4 : 5), some(Sort.ofOthers(dynamic), random.nextInt(3)),
                false);
        }
        assertSafeAndRarelyBlocked();
    }

    @Slow
    @Test
    void seededStatesOfCombinedNodesAndHiddenLeaders() {
        for (int i = 0; i < 20_000; i++) {
            boolean dynamic = random.nextBoolean();
            List<Sort> voters = some(Sort.ofVoters(dynamic), 1 + random.nextInt(3));
            List<Sort> others = some(Sort.ofOthers(dynamic), random.nextInt(3));
            Quorum plain = States.of(dynamic, random.nextBoolean() ? States.OLDEST : States.NEWEST, voters, others);
            boolean isCombined = random.nextInt(4) > 0;
            Quorum quorum = isCombined ? States.combined(plain) : States.withHiddenLeader(plain);
            Target chosen = States.target(quorum, random.nextInt(1, 1 << quorum.members().size()), false);
            String kind = (dynamic ? "dynamic " : "static ") + (isCombined ? "combined " : "hidden ");
            for (Target target : List.of(Target.shownBy(quorum), chosen)) {
                judge(quorum, target, () -> kind + voters + others);
            }
        }
        assertSafeAndRarelyBlocked();
    }

    @Slow
    @Test
    void seededStatesWithEveryTraitRoleAndPhase() {
        Set<Object> unseen = new HashSet<>();
        Stream.of(Trait.values(), Role.values(), Phase.values(), Process.values(), Disk.values(), Log.values(), Kind.values())
            .forEach(all -> unseen.addAll(List.of(all)));
        for (int i = 0; i < 60_000; i++) {
            Quorum quorum = anyState();
            int sets = 1 << quorum.ids(Member::isController).size();
            Target chosen = States.target(quorum, random.nextInt(1, sets),
                quorum.can(Ability.BECOMES_DYNAMIC) && random.nextInt(4) == 0);
            for (Target target : List.of(Target.shownBy(quorum), chosen)) {
                judge(quorum, target, quorum::toString).moves().forEach(move -> unseen.remove(move.kind()));
            }
            unseen.remove(quorum.phase());
            for (Member member : quorum.members()) {
                unseen.removeAll(member.traits());
                unseen.removeAll(Set.of(member.role(), member.process(), member.disk(), member.log()));
            }
        }

        assertEquals(Set.of(), unseen);
        // No route exists for these three.
        outcomes.keySet().removeAll(Set.of("SPLIT", "MISSING_LISTENER", "CUT_OFF"));
        assertSafeAndRarelyBlocked();
    }

    private Quorum anyState() {
        boolean dynamic = random.nextBoolean();
        Quorum quorum = States.of(dynamic, random.nextBoolean() ? States.OLDEST : States.NEWEST,
            some(Sort.ofVoters(dynamic), 1 + random.nextInt(3)), some(Sort.ofOthers(dynamic), random.nextInt(4)));
        if (random.nextBoolean()) {
            quorum = States.combined(quorum);
        }
        for (Member member : quorum.members()) {
            for (Trait trait : Trait.values()) {
                if (random.nextInt(16) == 0 && States.fits(trait, quorum, member)) {
                    quorum = quorum.changing(List.of(member.id()), same -> same.with(trait));
                }
            }
        }
        Sort broker = some(List.of(Sort.FOLLOWING, Sort.NOT_COPIED, Sort.DOWN, Sort.SILENT), 1).get(0);
        quorum = States.withBroker(quorum, broker, anyList(quorum), anyList(quorum));
        return States.in(random.nextBoolean() ? Phase.LED : Phase.values()[random.nextInt(Phase.values().length)], quorum);
    }

    private List<Integer> anyList(Quorum quorum) {
        List<Integer> some = quorum.ids(member -> random.nextInt(3) == 0);
        return random.nextBoolean() || some.isEmpty() && !quorum.isDynamic() ? quorum.voters() : some;
    }

    /** On real Kafka, this fenced the broker. An edited file does not help, and neither does an unknown list. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void removingTheLastVoterThatABrokerKnowsIsCaught(boolean isKnown) {
        Quorum quorum = States.withBroker(States.of(true, States.NEWEST, SOUND, List.of()), Sort.FOLLOWING,
            isKnown ? List.of(1) : List.of(), List.of(2, 3));
        Move removal = new Move(Kind.REMOVE, List.of(1), List.of(), false, quorum);
        Optional<Obstacle> obstacle = Invariants.brokenBy(removal, removal.after());

        assertEquals(Optional.of(Obstacle.STRANDS_BROKER), obstacle);
        assertEquals(Optional.of("a broker cannot find the leader after REMOVE[1]"),
            Judge.fault(quorum, new Route(new Target(List.of(2, 3), false), List.of(removal), obstacle)));
    }

    @Test
    void aControllerThatWasFormattedForADynamicQuorumGetsANewDiskInAStaticOne() {
        for (int size = 2; size <= 3; size++) {
            Quorum sound = States.of(false, States.NEWEST, SOUND.subList(0, size), List.of(Sort.FOLLOWING));
            for (int node = 2; node <= size + 1; node++) {
                Quorum quorum = sound.changing(List.of(node), member -> member.with(Member.Trait.DYNAMIC_FORMAT));
                for (int bits = 1; bits < 1 << size + 1; bits++) {
                    judge(quorum, States.target(quorum, bits, false), () -> "static");
                    judge(quorum, States.target(quorum, bits, true), () -> "static");
                }
            }
        }
        assertEquals(Map.of(), faults);
        assertEquals(Set.of("reached"), outcomes.keySet());
    }

    @Test
    void aBrokerThatMayHaveCrashedIsNotStarted() {
        Quorum quorum = States.combined(States.of(true, States.NEWEST, sorts("FOLLOWING FOLLOWING SILENT"), List.of()));
        Draft draft = new Draft(quorum, Target.shownBy(quorum));
        draft.take(Kind.START, 3);
        List<Move> start = List.of(new Move(Kind.START, List.of(3), List.of(), false, quorum));

        assertEquals(Optional.of(Obstacle.SKIPS_GATE), draft.route().obstacle());
        assertTrue(Judge.fault(quorum, new Route(draft.target(), start, draft.route().obstacle())).isPresent());
    }

    @Test
    void anEmptiedVoterDoesNotElectOneThatRunsUnseen() {
        Quorum quorum = States.of(false, States.OLDEST, sorts("NOT_COPIED FOLLOWING FOLLOWING"), List.of())
            .changing(List.of(3), voter -> voter.with(Trait.DYNAMIC_FORMAT));
        judge(quorum, new Target(List.of(2, 3), false), quorum::toString);

        assertEquals(Map.of(), faults);
    }

    @Test
    void aVoterWithoutACopyMayStillRunWithTheOldList() {
        judge(false, List.of(Sort.NOT_COPIED, Sort.ROLLED, Sort.ROLLED), List.of(Sort.DOWN, Sort.EMPTY), true);
        assertEquals(Map.of(), faults);
    }

    private List<Sort> some(List<Sort> sorts, int count) {
        return Stream.generate(() -> sorts.get(random.nextBoolean() ? 0 : random.nextInt(sorts.size()))).limit(count).toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSoundQuorumReachesEveryTarget(boolean dynamic) {
        for (int size = 1; size <= 3; size++) {
            judge(dynamic, SOUND.subList(0, size), List.of(Sort.BLANK, Sort.BLANK), true);
        }
        assertEquals(Map.of(), faults);
        assertEquals(Set.of("reached"), outcomes.keySet());
    }

    @Test
    void aStaticVoterThatIsAlsoABrokerIsBackBeforeTheNextRestart() {
        Quorum quorum = States.of(false, States.OLDEST, SOUND, List.of(Sort.BLANK))
            .changing(List.of(1, 2, 3), voter -> voter.with(Role.COMBINED));
        for (int bits = 1; bits < 16; bits++) {
            Route route = RoutePlanner.plan(quorum, States.target(quorum, bits, false));
            assertEquals(List.of(Optional.empty(), Optional.empty()), List.of(route.obstacle(), Judge.fault(quorum, route)));
            assertTrue(route.moves().stream().filter(move -> move.kind() == Kind.RESTART || move.kind() == Kind.STOP)
                .allMatch(move -> move.before().ids(Member::isRunning).containsAll(List.of(1, 2, 3))), shown(route));
        }
    }

    /** Each of these has done harm on real Kafka, or was refused by it. Both the judge and the invariants have to object. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        true  | FOLLOWING FOLLOWING DOWN      |             | VERIFY 12, REMOVE 2                  | LOSES_LEADER
        true  | FOLLOWING FOLLOWING DOWN      |             | VERIFY 12, RESTART 2                 | LOSES_LEADER
        true  | DOWN DOWN EMPTY_AND_DOWN      |             | START 23                             | FORGETFUL_MAJORITY
        true  | UNSAVED FOLLOWING FOLLOWING   |             | START 1                              | DROPS_RECORDS
        true  | TWIN FOLLOWING FOLLOWING      |             | RESTART 1                            | TWO_PROCESSES
        true  | FOREIGN FOLLOWING FOLLOWING   |             | STOP 1, RECOVER 123                  | NEEDLESS_RECOVERY
        true  | FOREIGN FOLLOWING FOLLOWING   |             | RESTART 1                            | TWO_MAJORITIES
        true  | NEW_DISK FOLLOWING FOLLOWING  |             | VERIFY 23, ADD 1                     | KAFKA_REFUSES
        true  | AUTO_JOIN FOLLOWING FOLLOWING |             | VERIFY 123, REMOVE 1                 | KAFKA_REFUSES
        true  | FOLLOWING FOLLOWING SILENT    | FOLLOWING   | VERIFY 124, ADD 4                    | MISSED_CHANGE
        true  | FOLLOWING FOLLOWING SILENT    | AUTO_JOIN   | VERIFY 12, STOP 4, START 4           | MISSED_CHANGE
        false | MISDIRECTED FOLLOWING FOLLOWING |           | VERIFY 123, STOP 2                   | LOSES_LEADER
        false | DOWN                          | BLANK BLANK | FORMAT 23, START 23                  | FORGETFUL_MAJORITY
        false | FOLLOWING                     | BLANK BLANK | FORMAT 23, START 2, AWAIT 2, START 3 | TWO_MAJORITIES
        false | EDITED FOLLOWING FOLLOWING    | BLANK       | START 1                              | KAFKA_REFUSES
        """)
    void aKnownMistakeIsCaught(boolean dynamic, String voters, String others, String steps, Obstacle expected) {
        Quorum quorum = States.of(dynamic, States.OLDEST, sorts(voters), sorts(others));
        Draft draft = new Draft(quorum, new Target(quorum.voters(), false));
        List<Move> moves = new ArrayList<>();
        for (String step : steps.split(", ")) {
            List<Integer> nodes = step.split(" ")[1].chars().mapToObj(Character::getNumericValue).toList();
            moves.add(new Move(Kind.valueOf(step.split(" ")[0]), nodes, List.of(), false, quorum));
            draft.take(moves.get(moves.size() - 1).kind(), nodes);
        }
        assertEquals(Optional.of(expected), draft.route().obstacle());
        assertEquals(moves.size() - 1, draft.route().moves().size());
        assertEquals(Optional.empty(), Judge.fault(quorum, draft.route()));
        assertTrue(Judge.fault(quorum, new Route(draft.target(), moves, Optional.of(expected))).isPresent());
    }

    private static List<Sort> sorts(String names) {
        return Stream.ofNullable(names).flatMap(text -> Stream.of(text.split(" "))).map(Sort::valueOf).toList();
    }
}
