package kraftaudit.audit;

import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.record.Schemas;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.simulation.SimulatedCapture;
import kraftaudit.written.Sweep;

/** Loads the captures of simulated legal histories. {@code -Dhistories=N -Dseed=FIRST} turns the tests into a campaign. */
public final class Simulated {
    public static final long HISTORIES = Long.getLong("histories", 300);
    public static final long FIRST_SEED = Long.getLong("seed", 1);
    /** For a sampled test: this tier's histories, and the seed of the first one. */
    public static final long SWEPT_HISTORIES = Long.getLong("histories", Sweep.of(300));
    public static final long SWEPT_SEED = Long.getLong("seed", Sweep.seed(1));

    private Simulated() {
    }

    /** Hands over what really happened, and what the product read. */
    public static void each(long firstSeed, long histories, BiConsumer<SimulatedCapture, CaptureInput> test) {
        SimulatedCapture.each(firstSeed, histories, capture -> {
            try {
                test.accept(capture, CaptureLoader.load(List.of(capture.folder()), new Pipe.Settings(Profiles.builtIn().get(0),
                    Schemas.builtIn(), new ReplayOptions(capture.isStopped(), Optional.empty(), List.of()), 1)));
            } catch (NothingFound | RuntimeException failed) {
                throw new AssertionError(capture.toString(), failed);
            }
        });
    }
}
