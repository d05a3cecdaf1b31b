package kraftaudit.replay.copy.traces;

/** With KIP-919, every new process of a controller registers in the metadata log, and tools can talk to it directly. */
public final class ControllerRegistration {
    /** The first level of metadata.version that has it: 3.7-IV0. */
    public static final int FIRST_LEVEL = 15;

    private ControllerRegistration() {
    }
}
