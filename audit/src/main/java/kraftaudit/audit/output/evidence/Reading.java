package kraftaudit.audit.output.evidence;

import kraftaudit.reader.capture.CapturedFile;

/** How much of a file an audit reads. */
public enum Reading {
    WHOLE("files of the metadata log, and the small files beside it", "every byte"),
    FOLDER("partition folders", "the names of their files, two small files, and parts of the segments; no message"),
    BATCH_HEADERS("segments of partitions", "batch headers, and after a crash the checksums of the last batches; no message"),
    LOG_LINES("text logs", "every line, from which only times, known events and cleaned error messages are taken"),
    SETTINGS("settings of nodes", "only the settings that hold no secret"),
    INDEX_ENTRIES("indexes", "single entries, to find the end of a log"),
    DEFINITIONS("jars of Kafka", "the definitions of its records and the names of its levels; nothing is run"),
    NOTHING("other files and folders", "nothing");

    private final String files;
    private final String words;

    Reading(String files, String words) {
        this.files = files;
        this.words = words;
    }

    /** What is read of a file or folder of a capture. */
    public static Reading of(CapturedFile file) {
        return switch (file.kind()) {
            case TOPIC_DIRECTORY -> FOLDER;
            case TEXT_LOG -> LOG_LINES;
            case SERVER_SETTINGS -> SETTINGS;
            case KAFKA_JAR -> DEFINITIONS;
            case BROKER_CHECKPOINT, PARTITION_LISTING -> WHOLE;
            case OFFSET_INDEX, TIME_INDEX -> INDEX_ENTRIES;
            default -> file.kind().used() ? WHOLE : NOTHING;
        };
    }

    /** What is read, at most, of a file in a partition folder. */
    public static Reading inPartitionFolder(String name) {
        if (name.equals("partition.metadata") || name.equals("leader-epoch-checkpoint")) {
            return WHOLE;
        }
        if (name.endsWith(".log")) {
            return BATCH_HEADERS;
        }
        return name.endsWith(".index") || name.endsWith(".timeindex") ? INDEX_ENTRIES : NOTHING;
    }

    /** Which files are read in this way, in the plural. */
    public String files() {
        return files;
    }

    /** Completes "The audit reads". */
    public String words() {
        return words;
    }
}
