package kraftaudit.gui.widgets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** The long lines are from Kafka 4.1.1. */
class ShortLinesTest {
    @Test
    void theNumbersOfAResignationRemain() {
        String state = "ReplicaState(replicaKey=ReplicaKey(id=%d, directoryId=SMzg4vCYJ4fxKRCG4cnHiA), endOffset=Optional["
            + "LogOffsetMetadata(offset=%d, metadata=Optional[(segmentBaseOffset=0,relativePositionInSegment=2730)])], "
            + "lastFetchTimestamp=-1, lastCaughtUpTimestamp=-1, hasAcknowledgedLeader=true)";
        assertEquals("[RaftManager id=2] Completed transition to ResignedState(epoch=1) from Leader(epoch=1, highWatermark=46, "
            + "voterStates={1 at 31, 2 at 77})", ShortLines.of("[RaftManager id=2] Completed transition to ResignedState("
            + "localId=2, epoch=1, electionTimeoutMs=1480) from Leader(epoch=1, highWatermark=Optional[LogOffsetMetadata("
            + "offset=46, metadata=Optional.empty)], voterStates={1=" + state.formatted(1, 31) + ", 2=" + state.formatted(2, 77)
            + "})"));
    }

    @Test
    void aSetOfVotersIsItsIds() {
        assertEquals("[RaftManager id=1] Latest set of voters is {1} at offset 46", ShortLines.of("[RaftManager id=1] Latest "
            + "set of voters is VoterSet(voters={1=VoterNode(voterKey=ReplicaKey(id=1, directoryId=SMzg4vCYJ4fxKRCG4cnHiA), "
            + "listeners=Endpoints(endpoints={ListenerName(CONTROLLER)=127.0.0.1/<unresolved>:21001}), supportedKRaftVersion="
            + "SupportedVersionRange[min_version:0, max_version:1])}) at offset 46"));
    }

    @Test
    void otherLinesStayAsTheyAre() {
        assertEquals("[Broker id=1] leader Optional[2]", ShortLines.of("[Broker id=1] leader Optional[2]"));
    }
}
