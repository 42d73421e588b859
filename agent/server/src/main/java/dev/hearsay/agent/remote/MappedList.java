package dev.hearsay.agent.remote;

import java.util.AbstractList;
import java.util.List;
import java.util.function.Function;

/** A list whose elements are converted each time they are read, so that a long answer is never in memory as a whole. */
public final class MappedList<S, T> extends AbstractList<T> {
    private final List<S> source;
    private final Function<S, T> convert;

    public MappedList(List<S> source, Function<S, T> convert) {
        this.source = source;
        this.convert = convert;
    }

    @Override
    public T get(int index) {
        return convert.apply(source.get(index));
    }

    @Override
    public int size() {
        return source.size();
    }
}
