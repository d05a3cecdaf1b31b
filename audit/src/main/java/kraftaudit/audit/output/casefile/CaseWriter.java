package kraftaudit.audit.output.casefile;

import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.Witnessed;
import kraftaudit.audit.output.OutputFolder;
import kraftaudit.audit.output.OutputRefused;
import kraftaudit.audit.output.evidence.Evidence;
import kraftaudit.audit.output.evidence.Reading;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.print.Json;
import kraftaudit.audit.print.Product;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.views.audit.Documents;
import kraftaudit.audit.views.audit.RulesReport;
import kraftaudit.audit.views.audit.Words;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileState;
import kraftaudit.reader.capture.Hashes;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.CaptureHistory;

/**
 * Writes the files of a report's folder together with what {@code verify} needs: the list of evidence and the manifest.
 *
 * @param capture read with hashes
 */
record CaseWriter(OutputFolder folder, String prefix, CaptureInput capture, RunFacts facts) {
    static final String MANIFEST = "manifest.json";

    CaseWriter {
        folder.begin(prefix);
    }

    /** Text that is produced in parts. */
    interface Parts {
        void write(Consumer<String> out) throws IOException;
    }

    /** Writes the table of the evidence, and then its checksums. */
    List<Manifest.Output> evidence(boolean csvRaw) throws OutputRefused {
        Evidence evidence = new Evidence(capture.files());
        return List.of(stream(Evidence.TABLE, out -> evidence.table(CsvForm.of(csvRaw, capture.capture()), out)),
            stream(Evidence.CHECKSUMS, out -> evidence.checksums(facts.inputs(), facts.archives(), out)));
    }

    Manifest.Output write(String name, String text) throws OutputRefused {
        return write(name, text.getBytes(StandardCharsets.UTF_8));
    }

    Manifest.Output write(String name, byte[] bytes) throws OutputRefused {
        folder.write(prefix + name, out -> out.write(bytes));
        return new Manifest.Output(name, bytes.length, Hashes.sha256(bytes));
    }

    /** Writes a file that may be too long for memory. */
    Manifest.Output stream(String name, Parts parts) throws OutputRefused {
        folder.write(prefix + name, stream -> {
            Writer out = new OutputStreamWriter(stream, StandardCharsets.UTF_8);
            try {
                parts.write(text -> append(out, text));
            } catch (UncheckedIOException failed) {
                throw failed.getCause();
            }
            out.flush();
        });
        Path file = folder.unfinished().resolve(prefix + name);
        try {
            return new Manifest.Output(name, Files.size(file), Hashes.sha256(file, bytes -> { }));
        } catch (IOException failed) {
            throw OutputRefused.system(file, failed);
        }
    }

    private static void append(Writer out, String text) {
        try {
            out.write(text);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /**
     * Writes the manifest of the other files.
     *
     * @return its SHA-256
     */
    String finish(List<Manifest.Output> listed, String verdict, int exitCode) throws OutputRefused {
        Manifest.Output manifest = write(MANIFEST, Json.write(manifest(verdict, exitCode, listed)));
        write("manifest.sha256", Stream.concat(Stream.of(manifest), listed.stream())
            .map(file -> file.sha256() + "  " + file.name() + "\n").collect(Collectors.joining()));
        folder.finish(prefix);
        return manifest.sha256();
    }

    private Manifest manifest(String verdict, int exitCode, List<Manifest.Output> outputs) {
        Manifest.RuleSet rules = new Manifest.RuleSet(Rules.ALL.size(),
            Hashes.sha256(RulesReport.TABLE.csv(CsvForm.of(true), Rules.ALL.stream()).getBytes(StandardCharsets.UTF_8)));
        List<Manifest.Input> inputs = facts.inputs().stream()
            .map(path -> input(path, Optional.ofNullable(facts.archives().get(path)))).toList();
        Manifest.Run run = new Manifest.Run(facts.commandLine(), Path.of("").toAbsolutePath().toString(), time(facts.started()),
            time(Instant.now()), ZoneId.systemDefault().getId(), System.getProperty("java.version"),
            System.getProperty("java.vendor"), System.getProperty("java.vm.name"), System.getProperty("os.name"),
            System.getProperty("os.version"), System.getProperty("os.arch"));
        return new Manifest(Manifest.SCHEMA_VERSION, new Manifest.Tool(Product.THIS.name(), Product.THIS.version(), build()),
            rules, Documents.profile(capture.profile()), run, facts.caseFile().name(), facts.caseFile().examiner(), verdict,
            exitCode, inputs, files(capture.files()), outputs);
    }

    private static String time(Instant instant) {
        return Times.iso(instant.toEpochMilli()).orElse(instant.toString());
    }

    private static Manifest.Input input(Path path, Optional<FileState> archive) {
        String real;
        try {
            real = path.toRealPath().toString();
        } catch (IOException gone) {
            real = path.toAbsolutePath().toString();
        }
        return new Manifest.Input(path.toString(), real, archive.isPresent(), archive.map(FileState::length),
            archive.map(a -> time(a.modified())), archive.flatMap(FileState::sha256),
            archive.flatMap(a -> a.later(path, bytes -> { }).sha256()));
    }

    private static List<Manifest.InputFile> files(Witnessed witnessed) {
        Map<CapturedFile, String> changed = witnessed.changed();
        List<Manifest.InputFile> files = new ArrayList<>();
        for (int i = 0; i < witnessed.files().size(); i++) {
            CapturedFile file = witnessed.files().get(i);
            Optional<FileState> before = Optional.of(witnessed.before().get(i)).filter(s -> s.problem().isEmpty());
            Optional<FileState> after = Optional.of(witnessed.after().get(i)).filter(s -> s.problem().isEmpty());
            files.add(new Manifest.InputFile(file.name(), file.kind().name(), Reading.of(file) != Reading.NOTHING,
                Words.why(file),
                before.map(FileState::length), before.map(s -> time(s.modified())), before.flatMap(FileState::sha256),
                after.flatMap(FileState::sha256), changed.containsKey(file)));
        }
        return files;
    }

    /** The jars of the modules reader, replay and audit. */
    private static List<Manifest.Output> build() {
        List<Manifest.Output> jars = new ArrayList<>();
        for (Class<?> part : List.of(Event.class, CaptureHistory.class, CaseWriter.class)) {
            try {
                Optional<URL> place = Optional.ofNullable(part.getProtectionDomain().getCodeSource())
                    .map(CodeSource::getLocation);
                if (place.isPresent()) {
                    Path jar = Path.of(place.get().toURI());
                    if (Files.isRegularFile(jar)) {
                        jars.add(new Manifest.Output(jar.getFileName().toString(), Files.size(jar),
                            Hashes.sha256(jar, bytes -> { })));
                    }
                }
            } catch (IOException | URISyntaxException | RuntimeException notFromJars) {
                // Then only the version says what this is.
            }
        }
        return jars;
    }
}
