package kraftaudit.audit.remedy.members;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.audit.facts.settings.NodeSettings;
import kraftaudit.audit.facts.settings.Refusal;
import kraftaudit.audit.facts.settings.Releases;

/** The settings of the nodes while a plan edits them, so that they can pass the same checks as the settings in a copy. */
final class EditedSettings {
    private final Members members;
    private final Map<Integer, NodeSettings> byId = new HashMap<>();
    private final List<Failure> failures = new ArrayList<>();

    /** @param isNew whether the plan causes it; otherwise the copied settings have it too */
    record Failure(int node, Refusal refusal, boolean isNew) {
        String clause() {
            return "node " + node + " would not start" + (isNew ? " with its new settings: " : " again: ") + refusal.what();
        }
    }

    EditedSettings(Members members) {
        this.members = members;
    }

    private Optional<NodeSettings> copied(int node) {
        return members.machines().settings(node).map(own -> NodeSettings.of(node, own, Releases.of(members.analysis(), node)));
    }

    Optional<NodeSettings> of(int node) {
        return Optional.ofNullable(byId.get(node)).or(() -> copied(node));
    }

    void apply(int node, SettingsEdit edit) {
        Optional<NodeSettings> before = of(edit.template().orElse(node));
        if (before.isPresent()) {
            NodeSettings after = NodeSettings.of(node, edit.appliedTo(before.get().given()), before.get().releases());
            byId.put(node, after);
            after.acceptance().refusals().stream().filter(refusal -> !before.get().acceptance().refusals().contains(refusal))
                .forEach(refusal -> failures.add(new Failure(node, refusal, true)));
        }
    }

    /** A node that has run gets what its file lacks from elsewhere. */
    void start(int node) {
        of(node).stream().flatMap(own -> own.acceptance().refusals().stream())
            .filter(refusal -> refusal.kind() != Refusal.Kind.MISSING)
            .forEach(refusal -> failures.add(new Failure(node, refusal, false)));
    }

    List<Failure> failures() {
        return List.copyOf(failures);
    }
}
