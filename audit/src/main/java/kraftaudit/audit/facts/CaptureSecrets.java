package kraftaudit.audit.facts;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.batch.Fingerprints;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.deployment.Deployments;
import kraftaudit.reader.deployment.Described;
import kraftaudit.reader.deployment.InputFiles;
import kraftaudit.reader.deployment.NotReadable;
import kraftaudit.reader.record.DecodedRecord;
import kraftaudit.reader.record.Decoder;
import kraftaudit.reader.record.Schemas;
import kraftaudit.reader.stored.StoredFiles;
import kraftaudit.reader.text.ByteOrderMarks;
import kraftaudit.replay.textlog.catalogue.Secret;
import kraftaudit.replay.textlog.catalogue.SettingSecrets;

/** Finds the secrets of the settings in a capture's files and records, which its text logs can quote. */
public final class CaptureSecrets {
    private static final int CONFIG = 4;
    private static final int LONGEST = 4 << 20;
    private static final Pattern HAS_SETTINGS = Pattern.compile("(?i).*(?:jaas.*|\\.(?:properties|conf|env))");

    private CaptureSecrets() {
    }

    /** The texts of all files that may have settings, by name. */
    public static SortedMap<String, String> textsOf(Capture capture) {
        SortedMap<String, String> texts = new TreeMap<>();
        capture.files().stream().filter(CaptureSecrets::mayHaveSettings)
            .forEach(file -> firstBytes(file).ifPresent(bytes -> texts.put(file.name(), ByteOrderMarks.decode(bytes))));
        return texts;
    }

    private static boolean mayHaveSettings(CapturedFile file) {
        boolean isNamedSo = file.kind() == FileKind.FOREIGN && HAS_SETTINGS.matcher(file.ownName()).matches()
            && Files.isRegularFile(file.path(), LinkOption.NOFOLLOW_LINKS);
        return file.kind() == FileKind.SERVER_SETTINGS || isNamedSo;
    }

    private static Optional<byte[]> firstBytes(CapturedFile file) {
        try (InputStream in = StoredFiles.open(file.path())) {
            return Optional.of(in.readNBytes(LONGEST + 1));
        } catch (IOException unreadable) {
            // The audit reports a file that it cannot read.
            return Optional.empty();
        }
    }

    /** @param all the capture's files, because settings can refer to each other */
    public static Deployments deployments(List<CapturedFile> settings, List<CapturedFile> all) {
        return new Deployments(settings, new InputFiles(all, file -> firstBytes(file).filter(bytes -> bytes.length <= LONGEST)));
    }

    /** Every setting of a properties file, as Kafka reads it. */
    public static SortedMap<String, String> written(String text) {
        Properties all = new Properties();
        try {
            all.load(new StringReader(text));
        } catch (IOException | IllegalArgumentException malformedEscape) {
            // Kafka does not start with such a file, so it logs none of its values.
        }
        SortedMap<String, String> written = new TreeMap<>();
        all.stringPropertyNames().forEach(key -> written.put(key, all.getProperty(key)));
        return written;
    }

    public static SortedMap<String, String> written(Described node) {
        SortedMap<String, String> written = written(node.properties());
        written.putAll(node.variables());
        return written;
    }

    /** Those of the nodes' settings, and the passwords in any other file with settings, such as a JAAS file. */
    public static Set<Secret> inFiles(Capture capture) {
        Map<String, String> texts = textsOf(capture);
        Set<Secret> secrets = new HashSet<>();
        texts.values().forEach(text -> secrets.addAll(assignedIn(text)));
        List<CapturedFile> used = capture.files().stream()
            .filter(file -> file.kind() == FileKind.SERVER_SETTINGS && !file.onlyLooksLikeSettings()).toList();
        Deployments deployments = deployments(used, capture.files());
        for (CapturedFile file : used.stream().filter(one -> !deployments.isPartOfAnother(one.name())).toList()) {
            try {
                deployments.nodes(file.name()).map(nodes -> nodes.stream().map(CaptureSecrets::written).toList())
                    .orElseGet(() -> List.of(written(texts.getOrDefault(file.name(), ""))))
                    .forEach(settings -> secrets.addAll(SettingSecrets.of(settings)));
            } catch (NotReadable reported) {
                // Only its passwords are known then.
            }
        }
        return secrets;
    }

    /** The syntax of the text is not known, so a short word may be a part of a sentence instead. */
    public static List<Secret> assignedIn(String text) {
        return SettingSecrets.assignedIn(text).stream().map(value -> new Secret(value, !value.matches("[A-Za-z]{0,7}")))
            .filter(secret -> secret.reach() != Secret.Reach.NOWHERE).toList();
    }

    /** Those of the dynamic settings. Only the files that have any are read again, and of equal ones only the first. */
    static Set<Secret> inRecords(List<Scan> scans, Schemas schemas) {
        Set<Secret> secrets = new HashSet<>();
        Decoder decoder = new Decoder(schemas, false);
        DecodedRecord fields = new DecodedRecord();
        Set<Fingerprints> read = new HashSet<>();
        for (Scan scan : scans.stream().filter(one -> one.recordCounts().containsKey(CONFIG) && read.add(one.fingerprints()))
                .toList()) {
            try {
                long left = scan.recordCounts().get(CONFIG);
                for (Batches batches = Batches.open(scan, 0, Long.MAX_VALUE).withoutNoOps(); left > 0 && batches.nextBatch();) {
                    while (batches.nextRecord()) {
                        if (batches.key() == CONFIG) {
                            left--;
                            fields.clear();
                            secrets.addAll(batches.decode(decoder, fields) == Decoder.Outcome.DECODED ? in(fields) : List.of());
                        }
                    }
                }
            } catch (IOException changed) {
                // The audit reports a file that has changed.
            }
        }
        return secrets;
    }

    /** Those of one record, which was decoded with its secrets masked. */
    public static List<Secret> in(DecodedRecord fields) {
        List<Secret> secrets = new ArrayList<>();
        for (int field = 0; field < fields.end(DecodedRecord.ROOT); field++) {
            if (fields.isMasked(field)) {
                String value = text(fields, field);
                keyOf(fields, field).ifPresent(key -> secrets.addAll(SettingSecrets.of(key, value)));
            }
        }
        return secrets;
    }

    /** The setting whose value a masked field has. It is an empty text if the field has a key that is not shown. */
    public static Optional<String> keyOf(DecodedRecord fields, int field) {
        int name = fields.field(DecodedRecord.ROOT, "name");
        if (field == fields.field(DecodedRecord.ROOT, "rack")) {
            return Optional.of("broker.rack");
        }
        if (name != DecodedRecord.NONE && field == fields.field(DecodedRecord.ROOT, "value")) {
            return Optional.of(text(fields, name));
        }
        return field == name ? Optional.of("") : Optional.empty();
    }

    private static String text(DecodedRecord fields, int field) {
        return fields.isMasked(field) ? new String(fields.secret(field), StandardCharsets.UTF_8) : fields.text(field);
    }
}
