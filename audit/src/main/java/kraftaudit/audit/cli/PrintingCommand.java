package kraftaudit.audit.cli;

import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that has the common options for the output, and is no {@link CaptureCommand}. */
abstract class PrintingCommand implements Callable<Integer>, OutputOptions.Has {
    @Mixin
    private OutputOptions output;

    @Spec
    private CommandSpec spec;

    @Override
    public OutputOptions output() {
        return output;
    }

    CommandSpec spec() {
        return spec;
    }

    void print(String text) {
        spec.commandLine().getOut().print(text);
    }

    /** Writes a line to stderr. */
    void complain(String line) {
        Failures.problem(spec.commandLine().getErr(), line);
    }
}
