package kraftaudit.gui;

/** The parts of a view that an {@link Export} reads. */
interface Exported {
    TimelinePane timeline();

    Legend legend();

    String headline();

    WindowServices services();
}
