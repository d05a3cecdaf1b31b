package kraftaudit.reader.archive;

import kraftaudit.reader.ArchiveRefused;

/** What is left of the limits for one archive and all archives inside it. */
final class Budget {
    /** Characters of the names that stay in memory, for each entry that the limits allow. */
    private static final long CHARACTERS_AN_ENTRY = 64;

    private final ArchiveLimits limits;
    private final long allowed;
    private long bytes;
    private long entries;
    private long characters;

    Budget(ArchiveLimits limits, long archiveLength) {
        this.limits = limits;
        this.allowed = limits.allowed(archiveLength);
    }

    ArchiveLimits limits() {
        return limits;
    }

    static String tooManyEntries(ArchiveLimits limits) {
        return "more than " + limits.entries() + " entries; --archive-max-entries raises the limit";
    }

    static String tooManyBytes(ArchiveLimits limits) {
        return "more than " + limits.bytes() + " bytes; --archive-max-bytes raises the limit";
    }

    void count(String entry) throws ArchiveRefused {
        if (++entries > limits.entries()) {
            throw ArchiveRefused.entry(entry, tooManyEntries(limits));
        }
    }

    void remember(String name) throws ArchiveRefused {
        characters += name.length();
        long most = CHARACTERS_AN_ENTRY * Math.max(limits.entries(), ArchiveLimits.DEFAULT.entries());
        if (characters > most) {
            throw new ArchiveRefused("names of more than " + most + " characters; --archive-max-entries raises the limit");
        }
    }

    /** Refuses an entry that would not fit, before any of it is unpacked. */
    void check(String entry, long length) throws ArchiveRefused {
        if (length > allowed - bytes) {
            throw ArchiveRefused.entry(entry, "the archive unpacks to " + (length > limits.bytes() - bytes ? tooManyBytes(limits)
                : "more than " + limits.ratio() + " times its own length; --archive-max-ratio raises the limit"));
        }
    }

    void spend(String entry, long length) throws ArchiveRefused {
        check(entry, length);
        bytes += Math.max(0, length);
    }
}
