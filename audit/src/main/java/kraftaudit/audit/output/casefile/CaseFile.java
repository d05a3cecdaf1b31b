package kraftaudit.audit.output.casefile;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * What identifies a report that is kept with a case.
 *
 * @param name     of the case, as the examiner gave it
 * @param examiner who runs the audit
 * @param captures file names of the PATHs; the manifest has the full paths
 * @param date     of the audit
 * @param options  with which the capture was read, such as {@code --stopped}; the commands of the plan need them too
 */
public record CaseFile(Optional<String> name, Optional<String> examiner, List<String> captures, Optional<LocalDate> date,
    List<String> options) {
}
