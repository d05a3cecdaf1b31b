package kraftaudit.audit.print;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** What a component of a row means. The manual and the case folder print it for the column; see {@link Table#of}. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Means {
    String value();

    /** The name of the column, if it is not that of the component. */
    String column() default "";
}
