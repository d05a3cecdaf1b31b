package kraftaudit.gui.selection;

import java.util.List;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.views.loglines.MaskedLine;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.gui.explore.ChangeEntry;
import kraftaudit.gui.explore.LogEntry;
import kraftaudit.gui.explore.PartitionEntry;

/** What the details pane describes. */
public sealed interface Focus {
    /** The selected diagnosis or incident; without one the chosen scope, and otherwise the whole capture. */
    record Selection() implements Focus {
    }

    /** A mark or a bar of the timeline. */
    record OfMark(Item item) implements Focus {
    }

    record OfFinding(Finding finding) implements Focus {
    }

    record OfPartition(PartitionEntry partition) implements Focus {
    }

    record OfChange(ChangeEntry change) implements Focus {
    }

    /** @param opensLine whether its line comes to the front too */
    record OfLog(LogEntry entry, boolean opensLine) implements Focus {
        public OfLog(LogEntry entry) {
            this(entry, true);
        }
    }

    /** A line of a text log itself. */
    record OfLine(MaskedLine line) implements Focus {
    }

    /** A title and sentences, for what needs no more than that. */
    record OfText(String title, List<String> sentences) implements Focus {
    }
}
