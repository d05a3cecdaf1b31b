package kraftaudit.audit.recover;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The indented blocks of a PLAN.md, by the title of their step. */
record PlanBlocks(Map<String, List<String>> byTitle) {
    static PlanBlocks read(Path plan) throws IOException {
        Map<String, List<String>> blocks = new LinkedHashMap<>();
        String title = "";
        List<String> block = new ArrayList<>();
        for (String line : Files.readAllLines(plan)) {
            if (line.startsWith("## ")) {
                title = line.replaceFirst("## (\\d+\\. )?", "");
            }
            if (line.startsWith("    ")) {
                block.add(line.substring(4));
            } else if (!block.isEmpty()) {
                blocks.computeIfAbsent(title, key -> new ArrayList<>()).add(String.join("\n", block));
                block.clear();
            }
        }
        return new PlanBlocks(blocks);
    }

    /** The blocks of the step whose title begins so. */
    List<String> step(String title) {
        return byTitle.entrySet().stream().filter(step -> step.getKey().startsWith(title)).findFirst()
            .orElseThrow(() -> new IllegalStateException("no step '" + title + "' among " + byTitle.keySet())).getValue();
    }

    /** The blocks of a step that contain a text. */
    List<String> with(String title, String text) {
        return step(title).stream().filter(block -> block.contains(text)).toList();
    }

    /** Every block that changes something, in the order of the plan. */
    List<String> acting() {
        return byTitle.values().stream().flatMap(List::stream).filter(block -> block.startsWith("(")).toList();
    }
}
