package kraftaudit.written;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No case falls between the two tiers. */
class SweepTest {
    private static final Pattern SAMPLING = Pattern.compile("Sweep\\.(of|seed|share)\\(|Simulated\\.SWEPT_|Samples#share");

    @ParameterizedTest
    @ValueSource(ints = {2, 30, 400})
    void eachCaseIsInExactlyOneTier(int size) {
        List<String> corpus = IntStream.range(0, size).mapToObj(number -> "case-" + number).sorted().toList();
        List<String> quick = Sweep.share("quick", corpus, name -> name);
        List<String> slow = Sweep.share("slow", corpus, name -> name);

        assertFalse(quick.isEmpty() || slow.isEmpty());
        assertEquals(corpus, Stream.concat(quick.stream(), slow.stream()).sorted().toList());
    }

    @Test
    void onlyTheSlowTierTakesAQuarterAndEachLawAnotherOne() {
        List<String> corpus = IntStream.range(0, 400).mapToObj(number -> "case-" + number).toList();
        List<String> one = corpus.stream().filter(Sweep.quarter("slow", "one law")).toList();

        assertEquals(100, one.size(), 30);
        assertEquals(25, one.stream().filter(Sweep.quarter("slow", "another law")).count(), 15);
        assertEquals(one, corpus.stream().filter(name -> Sweep.quarter("slow", "one law").test("/a/checkout/" + name)).toList());
        assertEquals(corpus,
            corpus.stream().filter(Sweep.quarter("quick", "one law").and(Sweep.quarter("all", "one law"))).toList());
    }

    /** Without the tag, the slow tier would not run the cases that the quick tier leaves out. */
    @Test
    void aClassThatSamplesItsCasesHasTheTag() throws IOException {
        List<Path> untagged = new ArrayList<>();
        for (String module : List.of("reader", "replay", "audit", "gui")) {
            try (Stream<Path> files = Files.walk(Path.of("..", module, "src/test/java"))) {
                for (Path test : files.filter(file -> file.toString().endsWith("Test.java")).toList()) {
                    String source = Files.readString(test);
                    if (SAMPLING.matcher(source).find() != source.contains("@Sampled")) {
                        untagged.add(test);
                    }
                }
            }
        }
        assertEquals(List.of(), untagged);
    }
}
