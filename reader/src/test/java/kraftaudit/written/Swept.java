package kraftaudit.written;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.engine.UniqueId;

/** Makes a {@link Sweep} of a slow parameterized test. The cases that are left out are reported as skipped. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(Swept.Condition.class)
public @interface Swept {
    /** JUnit asks once for the method, and then for each case. It numbers the cases #1, #2 and so on. */
    final class Condition implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            UniqueId.Segment test = UniqueId.parse(context.getUniqueId()).getLastSegment();
            boolean isCase = test.getType().equals("test-template-invocation");
            if (isCase && !Sweep.takes(Integer.parseInt(test.getValue().substring(1)) - 1)) {
                return ConditionEvaluationResult.disabled("runs with -Psweeps");
            }
            return ConditionEvaluationResult.enabled("part of the sweep");
        }
    }
}
