package kraftaudit.audit.facts.settings;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.identity.IdentityFiles;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.settings.Release;

/** Compares our answer about mutated settings with that of the KafkaConfig on the class path. */
final class SettingsCampaign {
    /** How an answer compares with Kafka's. The last two are faults. */
    enum Outcome { BOTH_ACCEPT, BOTH_REFUSE, UNKNOWN, FAILS_LATER, FALSE_REFUSAL, FALSE_START }

    private final Map<Outcome, Integer> counts = new EnumMap<>(Outcome.class);
    private final List<String> faults = new ArrayList<>();
    private final Method fromProps;

    private SettingsCampaign() throws ReflectiveOperationException {
        fromProps = Class.forName("kafka.server.KafkaConfig").getMethod("fromProps", Properties.class, boolean.class);
    }

    /** Arguments: the release on the class path, such as 3.9, and the number of mutations. */
    public static void main(String[] args) throws IOException, ReflectiveOperationException {
        Path file = Files.createTempFile("server", ".properties");
        SettingsCampaign campaign = run(args[0], Integer.parseInt(args[1]), file);
        Files.delete(file);
        campaign.faults.stream().limit(Integer.getInteger("shown", 5)).forEach(System.out::println);
        System.out.println(args[0] + " " + campaign.counts);
        System.exit(campaign.faults.isEmpty() ? 0 : 1);
    }

    private static SettingsCampaign run(String release, int count, Path file) throws IOException, ReflectiveOperationException {
        SettingsCampaign campaign = new SettingsCampaign();
        Mutations mutations = new Mutations(release, 1);
        for (int i = 0; i < count; i++) {
            String text = mutations.next();
            Files.writeString(file, text);
            ServerSettings read = IdentityFiles.settings(new CapturedFile(file, "server.properties", FileKind.SERVER_SETTINGS,
                text.length(), "")).value().orElseThrow();
            campaign.compare(text, Acceptance.of(read, List.of(Release.parse(release).orElseThrow())));
        }
        return campaign;
    }

    private void compare(String text, Acceptance ours) throws IllegalAccessException {
        Optional<Throwable> kafkas = refusalOfKafka(text);
        Outcome outcome;
        if (ours.refusals().stream().anyMatch(refusal -> refusal.kind() != Refusal.Kind.UNUSABLE)) {
            outcome = kafkas.isPresent() ? Outcome.BOTH_REFUSE : Outcome.FALSE_REFUSAL;
        } else if (!ours.refusals().isEmpty()) {
            outcome = Outcome.FAILS_LATER;
        } else if (!ours.doubts().isEmpty()) {
            outcome = Outcome.UNKNOWN;
        } else {
            outcome = kafkas.isPresent() ? Outcome.FALSE_START : Outcome.BOTH_ACCEPT;
        }
        counts.merge(outcome, 1, Integer::sum);
        if (outcome == Outcome.FALSE_REFUSAL || outcome == Outcome.FALSE_START) {
            faults.add(outcome + " " + kafkas.map(String::valueOf).orElse(ours.refusals().toString()) + "\n" + text);
        }
    }

    private Optional<Throwable> refusalOfKafka(String text) throws IllegalAccessException {
        Properties properties = new Properties();
        properties.putAll(Mutations.parse(text));
        try {
            fromProps.invoke(null, properties, false);
            return Optional.empty();
        } catch (InvocationTargetException refused) {
            return Optional.of(refused.getCause());
        }
    }
}
