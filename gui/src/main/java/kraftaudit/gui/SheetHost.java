package kraftaudit.gui;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import javafx.scene.Scene;
import kraftaudit.gui.model.Remembered;

/** What a sheet can ask of the window, the tab and the view that it is opened on. */
final class SheetHost {
    private SheetHost() {
    }

    interface Window {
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

    interface Tab {
        List<Path> paths();

        WindowServices services();

        void reload(List<Path> others, WindowServices reading, Runnable then);
    }

    interface View {
        Exploration exploration();

        void plan();
    }
}
