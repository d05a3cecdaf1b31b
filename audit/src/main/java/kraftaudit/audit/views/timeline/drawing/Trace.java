package kraftaudit.audit.views.timeline.drawing;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.DoubleBinaryOperator;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.DoubleStream;

/** A line of a chart. It has a value for each column of pixels, or NaN where it is interrupted. */
public record Trace(double[] values) {
    /** How far a simplified line may be from its points, in pixels. */
    private static final double TOLERANCE = 0.5;

    /** The values of a function of the places in view. */
    public static Trace of(Viewport viewport, DoubleUnaryOperator valueAt) {
        double[] values = new double[(int) viewport.width() + 1];
        Arrays.setAll(values, x -> valueAt.applyAsDouble(x == values.length - 1 ? viewport.to() : viewport.place(x)));
        return new Trace(values);
    }

    /** Changes each value, and keeps the interruptions. */
    Trace map(DoubleUnaryOperator change) {
        double[] changed = values.clone();
        for (int[] part : parts()) {
            for (int x = part[0]; x <= part[1]; x++) {
                changed[x] = change.applyAsDouble(values[x]);
            }
        }
        return new Trace(changed);
    }

    /** Combines the values of each column. It is interrupted wherever one of the two is. */
    Trace with(Trace other, DoubleBinaryOperator both) {
        double[] combined = new double[values.length];
        Arrays.setAll(combined, x -> has(x) && other.has(x) ? both.applyAsDouble(values[x], other.values[x]) : Double.NaN);
        return new Trace(combined);
    }

    DoubleStream known() {
        return Arrays.stream(values).filter(value -> !Double.isNaN(value));
    }

    private boolean has(int x) {
        return x >= 0 && x < values.length && !Double.isNaN(values[x]);
    }

    /** Whether the line passes through a box. */
    boolean crosses(double left, double right, double low, double high) {
        for (int x = (int) left; x <= right; x++) {
            if (has(x)) {
                double before = has(x - 1) ? values[x - 1] : values[x];
                if (Math.max(before, values[x]) >= low && Math.min(before, values[x]) <= high) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Each uninterrupted part, as x and y in turn. */
    public List<double[]> lines(double left) {
        return parts().stream().map(part -> points(part[0], part[1], left)).toList();
    }

    /** The outline between each part and another line, which must have values wherever this one has. */
    List<double[]> areas(Trace other, double left) {
        List<double[]> areas = new ArrayList<>();
        for (int[] part : parts()) {
            double[] forth = points(part[0], part[1], left);
            double[] back = other.points(part[0], part[1], left);
            double[] outline = Arrays.copyOf(forth, forth.length + back.length);
            for (int i = 0; i < back.length; i += 2) {
                System.arraycopy(back, i, outline, outline.length - i - 2, 2);
            }
            areas.add(outline);
        }
        return areas;
    }

    /** The first and the last column of each. */
    private List<int[]> parts() {
        List<int[]> parts = new ArrayList<>();
        int first = 0;
        for (int x = 0; x <= values.length; x++) {
            if (x == values.length || Double.isNaN(values[x])) {
                if (x > first) {
                    parts.add(new int[] {first, x - 1});
                }
                first = x + 1;
            }
        }
        return parts;
    }

    /** Leaves out the points on a straight line: a corner follows once no slope from the last one fits all points since. */
    private double[] points(int first, int last, double left) {
        DoubleStream.Builder points = DoubleStream.builder().add(left + first).add(values[first]);
        int corner = first;
        double least = Double.NEGATIVE_INFINITY;
        double most = Double.POSITIVE_INFINITY;
        for (int x = first + 1; x <= last; x++) {
            double slope = (values[x] - values[corner]) / (x - corner);
            if (slope < least || slope > most) {
                corner = x - 1;
                points.add(left + corner).add(values[corner]);
                least = Double.NEGATIVE_INFINITY;
                most = Double.POSITIVE_INFINITY;
            }
            least = Math.max(least, (values[x] - values[corner] - TOLERANCE) / (x - corner));
            most = Math.min(most, (values[x] - values[corner] + TOLERANCE) / (x - corner));
        }
        return points.add(left + Math.max(last, first + 1)).add(values[last]).build().toArray();
    }
}
