package kraftaudit.replay.quorum.watermark;

import java.util.List;

/** Evidence that a leader's high watermark passed a voter change. None of it is a proof. */
public sealed interface CommitSign {
    /**
     * A node logged a high watermark above the change.
     *
     * @param line the file and the line, such as {@code node2/logs/server.log:689}
     */
    record Logged(long highWatermark, String line) implements CommitSign {
    }

    /**
     * A majority of the new voters acknowledged the change to the leader that wrote it. See {@link Acknowledgements}.
     *
     * @param followers ids of the followers in that majority; empty if the leader is the only voter
     * @param assumed   ids of those that no text log shows to have got the change before their last batch was written
     */
    record Acknowledged(List<Integer> followers, List<Integer> assumed) implements CommitSign {
    }
}
