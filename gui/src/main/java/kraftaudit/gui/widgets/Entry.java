package kraftaudit.gui.widgets;

import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.account.PostMortem;
import kraftaudit.audit.facts.history.CommonClock;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.RuleOutcome;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.audit.views.timeline.Figure;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.lanes.Takeover;
import kraftaudit.gui.model.Session;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.health.Incident;

/** An entry of the list on the left. */
public sealed interface Entry {
    /** A heading. */
    record Heading(String text) implements Entry {
    }

    /** A diagnosis, as the command line ranks it. */
    record Diagnosed(Diagnosis diagnosis) implements Entry {
    }

    /** What was examined. It stands for the capture as a whole. */
    record Overview(String text) implements Entry {
    }

    /** What needs no attention, on one line. When open, its entries follow. */
    record Folder(Section section, String text, boolean open) implements Entry {
    }

    /** The folders, in their order. */
    enum Section { INCIDENTS, ROUTINE, QUORUM, NOTES, UNDECIDED }

    /** An incident of the account that none of the diagnoses covers. */
    record Accounted(IncidentAccount incident, String headline) implements Entry {
    }

    /** A piece of routine, or something else that only the records show. */
    record Happened(Incident incident, String summary, long began) implements Entry {
        public static Happened of(Incident incident, Analysis analysis) {
            return new Happened(incident, PostMortem.summary(incident, analysis),
                CommonClock.at(analysis, incident.began()).of(incident));
        }
    }

    /** A finding that is not part of any diagnosis. */
    record Found(Finding finding) implements Entry {
    }

    /** A voter change, with its mark on the timeline. */
    record Changed(Item mark, Figure figure) implements Entry {
    }

    /** A leader took over. */
    record Led(Takeover takeover) implements Entry {
    }

    /** A note of the user. */
    record Noted(Session.Note note) implements Entry {
    }

    /** A rule that could not be decided. */
    record Doubt(RuleOutcome outcome) implements Entry {
    }
}
