package kraftaudit.replay.plan.crash;

/** What one step of a plan does to one node. */
public sealed interface Step {
    int node();

    /** Keeps a stopped controller from starting until it is released. */
    record Block(int node) implements Step {
    }

    /** Keeps the records of a folder from an offset on. */
    sealed interface Rescue extends Step {
        String partition();

        String folder();

        long from();
    }

    /** Copies the records of a folder, from an offset on, to a place outside the log directories. */
    record Save(int node, String partition, String folder, long from) implements Rescue {
    }

    /** Saves the end of a replica and takes it out of the log, so that the broker fetches it again. */
    record Cut(int node, String partition, String folder, long from) implements Rescue {
    }

    /** Makes a broker load another folder for a partition, as renaming a stray one does. */
    record Serve(int node, String partition, ReplicaLog log) implements Step {
    }

    /** Moves or writes a file or folder. Its place is the label of its log directory, a slash, and its path in there. */
    record Edit(int node, String place) implements Step {
    }

    /** Appends the batch to the metadata log of a stopped controller. */
    record Install(int node, RepairBatch batch) implements Step {
    }

    /** Takes an earlier repair that the quorum went on without, if there is one, out of a stopped controller's log. */
    record TakeOut(int node) implements Step {
    }

    /** Lets a blocked controller start again. */
    record Release(int node) implements Step {
    }

    /** Gives a controller the leader epochs back that an earlier repair took away. */
    record RestoreEpochs(int node) implements Step {
    }

    record Start(int node) implements Step {
    }
}
