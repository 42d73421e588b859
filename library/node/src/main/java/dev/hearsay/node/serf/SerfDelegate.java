package dev.hearsay.node.serf;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.NodeDelegate;
import dev.hearsay.core.SerfConfig;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.node.runtime.ApiConversion;
import dev.hearsay.wire.QueryFilters;
import java.util.List;

/** Gives the core Serf's settings, and matches the filters of queries. On the loop. */
public record SerfDelegate(SerfConfig serfConfig, StateConfig stateConfig, QueryFilters filters)
        implements NodeDelegate {

    public SerfDelegate(SerfConfig config, StateConfig state) {
        this(config, state, new QueryFilters());
    }

    @Override
    public boolean serf() {
        return true;
    }

    @Override
    public Bytes localState(boolean join) {
        return Bytes.EMPTY;
    }

    @Override
    public boolean matches(List<Bytes> encoded, Member member) {
        return encoded.isEmpty() || filters.match(encoded, member.name(), ApiConversion.tags(member));
    }
}
