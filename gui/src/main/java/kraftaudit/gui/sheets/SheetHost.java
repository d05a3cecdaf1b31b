package kraftaudit.gui.sheets;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javafx.scene.Scene;
import kraftaudit.gui.exports.CaseFolder;
import kraftaudit.gui.model.Remembered;
import kraftaudit.gui.model.Statement;
import kraftaudit.gui.selection.Exploration;
import kraftaudit.gui.widgets.Problem;
import kraftaudit.gui.widgets.Sheets;
import kraftaudit.gui.widgets.WindowServices;

/** What a sheet can ask of the window, the tab and the view that it is opened on. */
public final class SheetHost {
    private SheetHost() {
    }

    public interface Window {
        Scene getScene();

        Sheets sheets();

        Remembered remembered();

        void remember(Remembered now);

        void tell(Problem problem);

        void showVerdict();

        void exportCase(CaseFolder.Content content);

        List<Path> chooseFiles();

        void chooseFolder(Consumer<Path> chosen);
    }

    public interface Tab {
        List<Path> paths();

        WindowServices services();

        void reload(List<Path> others, WindowServices reading, Runnable then);

        /** What the user has typed into the fields of the verdict, by their ids. */
        Map<String, String> drafts();

        /** Those that the user made about something that these copies do not show. */
        List<Statement> unusedStatements();

        void discard(Statement unused);

        /** Whether files, statements or a period were added to what the tab was opened with. */
        boolean hasWork();

        /** Drops them. */
        void startOver(Runnable then);
    }

    public interface View {
        Exploration exploration();

        void plan();
    }
}
