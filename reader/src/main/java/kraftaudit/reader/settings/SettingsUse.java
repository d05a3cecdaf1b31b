package kraftaudit.reader.settings;

import java.util.List;
import java.util.Set;
import kraftaudit.reader.capture.CapturedFile;

/**
 * What became of the settings files of a capture. The sets have names of files.
 *
 * @param files        all files of the capture, of any kind
 * @param used         those whose settings are examined, or that a finding reports as unreadable
 * @param withoutOwner those that belong to no copy
 */
public record SettingsUse(List<CapturedFile> files, Set<String> used, Set<String> withoutOwner) {
}
