package kraftaudit.audit.facts;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.identity.IdentityFiles;
import kraftaudit.reader.settings.SettingValues;

/** The names and ids that the files of a capture have in their names, in meta.properties and in harmless settings. */
public final class NamesInFiles {
    private NamesInFiles() {
    }

    public static Set<String> of(Capture capture) {
        List<CapturedFile> files = capture.files();
        Set<String> names = new HashSet<>();
        files.forEach(file -> add(file, names));
        IdentityFiles.settingsOfNodes(files.stream()
                .filter(file -> file.kind() == FileKind.SERVER_SETTINGS && !file.onlyLooksLikeSettings()).toList(), files)
            .forEach(reading -> reading.value().ifPresent(settings -> names.addAll(SettingValues.namesIn(settings.values()))));
        return names;
    }

    private static void add(CapturedFile file, Set<String> names) {
        names.add(file.name());
        if (file.kind() == FileKind.META_PROPERTIES) {
            IdentityFiles.metaProperties(file).value().ifPresent(meta -> {
                meta.clusterId().ifPresent(names::add);
                meta.directoryId().ifPresent(id -> names.add(id.toString()));
            });
        }
    }
}
