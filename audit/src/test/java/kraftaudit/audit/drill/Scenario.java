package kraftaudit.audit.drill;

import java.util.List;
import java.util.Random;
import kraftaudit.audit.drill.Faults.Disaster;
import kraftaudit.audit.drill.Machines.Layout;

/** What a drill is about. Any twelve seeds in a row have every disaster and every mishap. */
record Scenario(Disaster disaster, Mishap mishap, List<Roles> fitting) {
    private static final List<Roles> USUAL = List.of(Roles.COMBINED, Roles.ONE_CONTROLLER);
    private static final List<Roles> SEVERAL_VOTERS = List.of(Roles.COMBINED, Roles.THREE_CONTROLLERS);
    private static final List<Scenario> ALL = List.of(
        new Scenario(Disaster.POWER_LOSS, Mishap.NONE, USUAL),
        new Scenario(Disaster.POWER_LOSS, Mishap.SECOND_CRASH, USUAL),
        new Scenario(Disaster.RACK_LOSS, Mishap.NONE, USUAL),
        new Scenario(Disaster.EMPTIED_DISK, Mishap.NONE, USUAL),
        new Scenario(Disaster.RESTORED_DISK, Mishap.NONE, USUAL),
        new Scenario(Disaster.LOST_METADATA, Mishap.NONE, USUAL),
        new Scenario(Disaster.UNCLEAN_ELECTION, Mishap.NONE, USUAL),
        new Scenario(Disaster.DIVERGED_FIRST, Mishap.NONE, List.of(Roles.THREE_CONTROLLERS)),
        new Scenario(Disaster.FENCED_FIRST, Mishap.NONE, List.of(Roles.ONE_CONTROLLER)),
        new Scenario(Disaster.VOTERS_FIRST, Mishap.NONE, List.of(Roles.COMBINED, Roles.FIVE_VOTERS)),
        new Scenario(Disaster.CUT_TAILS, Mishap.OTHERS_START, SEVERAL_VOTERS),
        new Scenario(Disaster.CUT_TAILS, Mishap.PLAN_LOST, List.of(Roles.FIVE_VOTERS)));

    /** What goes wrong while the operator follows the plan, or afterwards. */
    enum Mishap {
        NONE,
        /** The power fails again once all replicas are in sync, and the operator tries the old plan. */
        SECOND_CRASH,
        /** Only one controller is repaired, and the other nodes start by themselves. */
        OTHERS_START,
        /** The operator loses the plan's folder halfway. */
        PLAN_LOST
    }

    /** Which nodes are controllers, and which are brokers. */
    enum Roles {
        COMBINED(List.of(1, 2, 3), List.of(1, 2, 3)),
        ONE_CONTROLLER(List.of(1), List.of(11, 12, 13)),
        THREE_CONTROLLERS(List.of(1, 2, 3), List.of(11, 12, 13)),
        FIVE_VOTERS(List.of(1, 2, 3, 4, 5), List.of(1, 2, 3));

        private final List<Integer> controllers;
        private final List<Integer> brokers;

        Roles(List<Integer> controllers, List<Integer> brokers) {
            this.controllers = controllers;
            this.brokers = brokers;
        }
    }

    static Scenario of(int seed) {
        return ALL.get(seed % ALL.size());
    }

    Layout layout(int seed, Installation kafka, Random random) {
        Roles roles = fitting.get((seed + seed / ALL.size()) % fitting.size());
        boolean dynamic = random.nextInt(3) > 0 && !kafka.isBefore39();
        boolean unclean = random.nextInt(5) == 0;
        boolean twoDisks = random.nextInt(4) == 0;
        return new Layout(roles.controllers, roles.brokers, dynamic, unclean, twoDisks);
    }
}
