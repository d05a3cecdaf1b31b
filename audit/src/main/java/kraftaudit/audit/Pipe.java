package kraftaudit.audit;

import kraftaudit.reader.record.Profile;
import kraftaudit.reader.record.Schemas;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.textlog.LogZones;

/** Holds the settings with which a capture is read. */
public final class Pipe {
    private Pipe() {
    }

    /**
     * Everything besides the files that the result of an audit depends on.
     *
     * @param profile says which record key and level KIP-1262 uses
     * @param schemas record types that can be decoded, apart from those of the profile
     * @param options what the user adds
     * @param threads number of files read at the same time, at least 1; the result does not depend on it
     * @param logZones the time zones of text logs that do not show their own
     * @param readsTextLogs whether text logs are read; a question about the metadata alone does not need them
     */
    public record Settings(Profile profile, Schemas schemas, ReplayOptions options, int threads, LogZones logZones,
        boolean readsTextLogs) {
        /** Text logs are read, and have to show their time zones themselves. */
        public Settings(Profile profile, Schemas schemas, ReplayOptions options, int threads) {
            this(profile, schemas, options, threads, LogZones.NONE, true);
        }

        /** The same settings, without reading text logs. */
        public Settings withoutTextLogs() {
            return new Settings(profile, schemas, options, threads, logZones, false);
        }

        /** The same settings, with your word that every node was stopped when it was copied. */
        public Settings withStoppedNodes() {
            return new Settings(profile, schemas, new ReplayOptions(true, options.highWatermark(), options.staticVoters()),
                threads, logZones, readsTextLogs);
        }

        /** The same settings with the definitions that a capture was read with, if those come from its jars. */
        public Settings withJarsOf(Schemas read, Profile found) {
            return found.fitsJars() ? new Settings(found, read, options, threads, logZones, readsTextLogs) : this;
        }

        /** The built-in profile and schemas, with no additions. */
        public static Settings defaults() {
            return new Settings(Profiles.builtIn().get(0), Schemas.builtIn(), ReplayOptions.NONE,
                Runtime.getRuntime().availableProcessors());
        }
    }
}
