package kraftaudit.audit.views.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.audit.GeneratedPage;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.replicas.Fate;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.quorum.timing.TimeBasis;
import kraftaudit.replay.quorum.watermark.Bounds;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.Test;

class GlossaryTest {
    private static final List<Elsewhere> ELSEWHERE = List.of(
        new Elsewhere("[Concepts](concepts.md)", List.of("record", "high watermark", "committed", "committed voters", "final",
            "written", "proof", "PROVEN", "UNPROVEN", "aborted", "stalled", "copy", "capture", "break", "generation", "CONFLICT",
            "sign")),
        new Elsewhere("[Compliance reports](compliance.md)", List.of("control", "verdict", "accept", "PASS", "FAIL",
            "case folder")),
        new Elsewhere("[Voters and the cluster id](proofs.md)", List.of("cluster id check", "cluster id record",
            "KIP-1204", "KIP-1262")),
        new Elsewhere("[Evidence](evidence.md)", List.of("changing")),
        new Elsewhere("[Columns](columns.md#incidentscsv)", List.of("LEFTOVER")),
        new Elsewhere("[Reading a report](diagnoses.md)", List.of("plan", "examined")),
        new Elsewhere("[Handing over a copy](redact.md)", List.of("redacted copy")),
        new Elsewhere("[Security](../SECURITY.md)", List.of("hidden")),
        new Elsewhere("[The repair](repair.md)", List.of("OLD", "short replica")),
        new Elsewhere("[Text logs](text-logs.md)", List.of("text log")),
        new Elsewhere("[Limits](limits.md)", List.of("undecided")),
        new Elsewhere("[Rules](rules.md)", List.of("rule", "severity", "held", "BROKEN", "VIOLATION", "IRREGULAR", "NOTE")));
    /** Terms that Kafka's own documentation explains. */
    private static final List<String> OF_KAFKA = List.of("KRaft", "KIP", "node", "controller", "broker", "leader",
        "batch", "segment", "offset", "log directory", "partition", "replica", "topic id", "min ISR", "acknowledged",
        "heartbeat", "controlled shutdown", "retention", "compaction", "ACL", "principal", "SCRAM", "quorum", "voter", "observer",
        "static quorum", "dynamic quorum", "auto-join", "metadata log", "end offset", "epoch", "cluster id", "directory id",
        "formatted", "metadata.version", "kraft.version", "ELR", "unclean election", "offline", "fenced", "unfenced");
    /** Labels and words whose entries say little more than the name. */
    private static final List<String> PLAIN = List.of("Why", "recover from", "partition leaders", "disk",
        "voter changes", "size", "history", "to learn more", "ONGOING", "not applicable", "settings", "in other sets", "lane",
        "partition folder", "BROKER_ADDED", "BROKER_REMOVED", "ROLLING_RESTART", "REASSIGNMENT", "UNKNOWN", "truncate",
        "not following", "may be down", "no working leader");
    /** Words in capitals, the labels on the left of the first screen, and Kafka's jargon. */
    private static final Pattern TERM = Pattern.compile("ACT NOW|AT RISK|\\b[A-Z][A-Z_]{2,}\\b"
        + "|(?m:(?<=^  )[A-Z][a-z]+(?: [a-z]+)*(?=  ))|min ISR|high watermark|unclean(?: leader)? election"
        + "|\\b(?:stray|(?:un)?fenced|heartbeats?|epochs?|quorum|voters?"
        + "|observers?|checkpoints?|offline|replicas?|segments?)\\b");
    /** Data from the samples, and plain words in headings. */
    private static final Set<String> NO_TERMS = Set.of("ALL", "ALLOW", "ALTER", "DENY", "READ", "WRITE", "PLAINTEXT",
        "SASL_PLAINTEXT", "SHA", "LIMIT", "NAME", "SIZE", "UTC", "WHAT");

    private static List<String> unknown(Collection<String> terms) {
        return terms.stream().filter(term -> Glossary.find(term).isEmpty()).toList();
    }

    @Test
    void knowsEveryTermInTheReportsOfTheSamples() throws IOException {
        Set<String> terms = new TreeSet<>();
        for (String sample : Samples.names()) {
            try (Stream<Path> files = Files.list(Samples.folder(sample).resolve("expected"))) {
                for (Path report : files.filter(file -> file.toString().endsWith(".txt")).toList()) {
                    TERM.matcher(Files.readString(report)).results().map(MatchResult::group).forEach(terms::add);
                }
            }
        }
        terms.removeAll(NO_TERMS);
        assertTrue(terms.containsAll(List.of("ISR", "Not examined", "fenced")), terms::toString);
        assertEquals(List.of(), unknown(terms));
    }

    @Test
    void knowsEveryUrgencyIncidentAndFate() {
        Stream<Enum<?>> values = Stream.<Enum<?>[]>of(Urgency.values(), Incident.Type.values(), Fate.values())
            .flatMap(Stream::of);
        assertEquals(List.of(), unknown(values.map(Enum::name).toList()));
        assertEquals(List.of(), unknown(List.of("stray", "ELR", "min ISR", "unclean election", "ACT NOW")));
    }

    @Test
    void knowsEveryBasisAndEveryKindOfBreak() {
        Stream<Enum<?>> values = Stream.<Enum<?>[]>of(TimeBasis.values(), Bounds.Basis.values()).flatMap(Stream::of);
        assertEquals(List.of(), unknown(values.map(Enum::name).toList()));
        assertEquals(List.of(), unknown(List.of("RESTORE", "WIPE", "RESTORE_OR_WIPE", "CLONE", "LEFTOVER", "UNRECORDED")));
    }

    @Test
    void noNameHidesAnotherTerm() {
        for (Glossary.Term term : Glossary.terms()) {
            term.names().forEach(name -> assertEquals(term.meaning(), Glossary.find(name).orElseThrow(), name));
        }
    }

    @Test
    void theManualListsEveryTerm() throws IOException {
        StringBuilder page = new StringBuilder("""
            # Glossary

            <!-- GlossaryTest writes this page from glossary.txt. -->

            `kraft-audit explain ISR` prints one of these entries.
            """);
        List<String> onlyNamed = Stream.concat(Stream.of(OF_KAFKA, PLAIN), ELSEWHERE.stream().map(Elsewhere::terms))
            .flatMap(List::stream).toList();
        assertTrue(Glossary.words().containsAll(onlyNamed), onlyNamed::toString);
        String section = "";
        for (Glossary.Term term : Glossary.terms()) {
            if (onlyNamed.contains(term.names().get(0))) {
                continue;
            }
            if (!term.section().equals(section)) {
                section = term.section();
                page.append("\n## ").append(section).append("\n\n| term | meaning |\n|---|---|\n");
            }
            page.append("| ").append(String.join(", ", term.names())).append(" | ").append(withLink(term.meaning()))
                .append(" |\n");
        }
        page.append("\n## Explained elsewhere\n\n`explain` also knows Kafka's own terms, the other labels of a report, "
            + "and these:\n\n"
            + "| terms | see |\n|---|---|\n");
        ELSEWHERE.forEach(place -> page.append("| %s | %s |\n".formatted(String.join(", ", place.terms()), place.page())));
        GeneratedPage.check("glossary.md", page.toString());
    }

    private static String withLink(String meaning) {
        return GeneratedPage.cell(meaning).replaceFirst("See docs/(\\S+)\\.$", "[More]($1)");
    }

    /** Terms that the manual's glossary only names, because another page explains them. */
    private record Elsewhere(String page, List<String> terms) {
    }
}
