package kraftaudit.audit.cli;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.facts.Locator;
import kraftaudit.reader.archive.ArchiveLimits;

/** Opens the timeline window. The module with the window provides this service; the command line also works without it. */
public interface Window {
    /** Why no window can be opened, in one line without a full stop; empty if one can. */
    Optional<String> obstacle();

    /**
     * Opens the window and returns when it is closed. Only call this if there is no {@link #obstacle}.
     *
     * @return the exit code
     * @throws WrongUsage if no window can be opened after all, with one line that says why
     */
    int open(Request request) throws WrongUsage;

    /**
     * What the window shows first.
     *
     * @param paths    PATHs; may be empty
     * @param settings how to read these files, and those that the user opens later
     * @param limits   limits for unpacking archives
     * @param at       the place to show first
     * @param session  a session file that the window wrote
     * @param options  the words of the options that gave the settings; commands that the window prints repeat them
     * @param verdict  what the compliance verdict on these PATHs is asked
     */
    record Request(List<Path> paths, Pipe.Settings settings, ArchiveLimits limits, Optional<Locator> at, Optional<Path> session,
        List<String> options, ComplianceRequest verdict) {
    }
}
