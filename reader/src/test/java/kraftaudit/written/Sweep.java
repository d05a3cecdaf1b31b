package kraftaudit.written;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Chooses the cases of a {@link Sampled} test, so that the two tiers together run each case once, unless the test asks for a
 * {@link #quarter}. Maven sets the property {@code tier}. Without it, as in an IDE, a test runs all its cases.
 */
public final class Sweep {
    private static final String TIER = System.getProperty("tier", "all");
    private static final int CORPUS_STRIDE = 120;
    private static final int QUARTERS = 4;
    private static final int GENERATED_STRIDE = 10;
    /** Far above the seeds of the slow tier. */
    private static final long QUICK_SEEDS = 1_000_000;

    private Sweep() {
    }

    /** Whether this is not just the quick tier's sample. Only then can a test insist on a rare event. */
    public static boolean isThorough() {
        return !TIER.equals("quick");
    }

    /** Whether a campaign asks for more cases than CI has time for, with {@code -Dsweep=whole}. */
    public static boolean isCampaign() {
        return "whole".equals(System.getProperty("sweep"));
    }

    /** How many of these seeds or rounds to generate. The quick tier takes a tenth. */
    public static int of(int count) {
        return isThorough() ? count : count / GENERATED_STRIDE;
    }

    /** The seed of generated cases, or the first of a range. The quick tier has seeds of its own. */
    public static long seed(long usual) {
        return isThorough() ? usual : usual + QUICK_SEEDS;
    }

    /** This tier's share of a corpus: about one case in 120 in the quick tier, and the rest in the slow tier. */
    public static <T> Stream<T> share(Stream<T> corpus) {
        return share(corpus, Object::toString);
    }

    /** @param name the same on every machine. It alone decides the tier, so a new case does not move the others */
    public static <T> Stream<T> share(Stream<T> corpus, Function<T, String> name) {
        return share(TIER, corpus.toList(), name).stream();
    }

    /**
     * For a law that takes minutes on all packed captures. The slow tier has time for a quarter of them, and each law gets
     * another quarter. {@code ./campaign corpus} runs them all, as does a test that is named.
     */
    public static Predicate<Object> quarter(Class<?> law) {
        return quarter(TIER, law.getSimpleName());
    }

    /** Only the last name of a path counts, because the rest can differ between machines. */
    static Predicate<Object> quarter(String tier, String law) {
        return capture -> !tier.equals("slow") || UUID.nameUUIDFromBytes(
            (law + Path.of(capture.toString()).getFileName()).getBytes(StandardCharsets.UTF_8)).hashCode() % QUARTERS == 0;
    }

    static <T> List<T> share(String tier, List<T> corpus, Function<T, String> name) {
        List<T> chosen = corpus.stream().filter(one -> name.apply(one).hashCode() % CORPUS_STRIDE == 0).toList();
        List<T> sample = chosen.isEmpty() ? corpus.subList(0, 1) : chosen;
        return switch (tier) {
            case "quick" -> sample;
            case "slow" -> corpus.stream().filter(one -> !sample.contains(one)).toList();
            case "all" -> corpus;
            default -> throw new IllegalArgumentException("expected the tier quick, slow or all, but found " + tier);
        };
    }
}
