package kraftaudit.audit.facts;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.LongConsumer;
import kraftaudit.audit.Pipe.Settings;
import kraftaudit.audit.Profiles;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.Hashes;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.directory.Reader;
import kraftaudit.reader.record.JarEvidence;
import kraftaudit.reader.record.KafkaBuild;
import kraftaudit.reader.record.Profile;
import kraftaudit.reader.record.Schemas;
import kraftaudit.replay.CaptureHistory;

/** Reads a capture with the definitions that fit its records. The files are only read again if the first ones do not. */
final class CaptureScanner {
    private final Capture capture;
    private final Settings settings;
    private final CaptureLoader.Progress progress;
    private final Optional<Hashes> hashes;
    private boolean isFirst = true;

    /**
     * @param assumed the profile before the records were seen
     * @param profile with the key of the ClusterIdRecord that the records turned out to have
     */
    record Scanned(List<DirectoryScan> scans, Schemas schemas, Profile assumed, Profile profile) {
        Profile profileOf(CaptureHistory cluster) {
            Profile found = FoundProfile.of(assumed, profile.apiKey(), cluster);
            return profile.jars().isPresent() ? found.with(profile.jars().get()) : found;
        }
    }

    CaptureScanner(Capture capture, Settings settings, CaptureLoader.Progress progress, Optional<Hashes> hashes) {
        this.capture = capture;
        this.settings = settings;
        this.progress = progress;
        this.hashes = hashes;
    }

    Scanned scan(KafkaJars jars) {
        Profile assumed = settings.profile();
        for (KafkaBuild build : jars.builds()) {
            Schemas schemas = settings.schemas().with(build);
            Profile profile = JarFit.assuming(build, settings.profile());
            List<DirectoryScan> scans = read(schemas, profile);
            Optional<JarEvidence> obstacle = JarFit.obstacle(build, scans);
            if (obstacle.isEmpty()) {
                Profile agreed = JarFit.among(jars.builds(), profile, scans);
                return agreed.chosen() ? withFoundKey(scans, schemas, agreed) : new Scanned(scans, schemas, agreed, agreed);
            }
            assumed = assumed.jars().isPresent() ? assumed : assumed.with(obstacle.get());
        }
        return withFoundKey(read(settings.schemas(), assumed), settings.schemas(), assumed);
    }

    private Scanned withFoundKey(List<DirectoryScan> scans, Schemas schemas, Profile assumed) {
        Profile keyed = Profiles.withKey(assumed, FoundProfile.key(assumed, scans));
        Profile found = assumed.jars().isPresent() ? keyed.with(assumed.jars().get()) : keyed;
        return new Scanned(found.apiKey() == assumed.apiKey() ? scans : read(schemas, keyed), schemas, assumed, found);
    }

    private List<DirectoryScan> read(Schemas schemas, Profile profile) {
        LongConsumer counted = isFirst ? progress::read : _ -> progress.read(0);
        Optional<Hashes> taking = isFirst ? hashes : Optional.empty();
        isFirst = false;
        try {
            return Reader.read(capture, schemas, profile, settings.threads(), Optional.of(counted), taking);
        } catch (IllegalStateException failed) {
            if (failed.getCause() instanceof CancellationException cancelled) {
                throw cancelled;
            }
            throw failed;
        }
    }
}
