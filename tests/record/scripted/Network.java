package scripted;

import java.util.*;
import org.apache.kafka.clients.*;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.utils.*;

/** Kafka's NetworkClient on a Wire, without jitter or a random choice of brokers. */
public class Network extends NetworkClient {
    private final Metadata metadata;

    public Network(AbstractConfig config, int maxInFlight, Metadata metadata, Wire wire, Time time, ApiVersions versions, LogContext log) {
        super(null, metadata, wire, "client", maxInFlight,
            config.getLong("reconnect.backoff.ms"), config.getLong("reconnect.backoff.max.ms"), -1, -1,
            config.getInt("request.timeout.ms"), config.getLong("socket.connection.setup.timeout.ms"),
            config.getLong("socket.connection.setup.timeout.max.ms"), time, false, versions, null, log,
            new DefaultHostResolver(), null, config.getLong("metadata.recovery.rebootstrap.trigger.ms"),
            MetadataRecoveryStrategy.forName(config.getString("metadata.recovery.strategy")));
        this.metadata = metadata;
        Fields.set(Fields.get(metadata, "refreshBackoff"), "jitter", 0.0);
        Fields.set(Fields.get(this, "connectionStates", "reconnectBackoff"), "jitter", 0.0);
        Fields.set(Fields.get(this, "connectionStates", "connectionSetupTimeout"), "jitter", 0.0);
        Fields.set(this, "randOffset", new Random() {
            @Override
            public int nextInt(int bound) {
                return 0;
            }
        });
    }

    @Override
    public List<ClientResponse> poll(long timeout, long now) {
        Fields.set(this, "metadataRecoveryStrategy", mayRebootstrap() ? MetadataRecoveryStrategy.REBOOTSTRAP : MetadataRecoveryStrategy.NONE);
        return super.poll(timeout, now);
    }

    /** The model rebootstraps only after an attempt to connect to each broker has failed. */
    protected boolean mayRebootstrap() {
        Map<String, Object> states = Fields.get(this, "connectionStates", "nodeState");
        return metadata.fetch().nodes().stream().map(node -> states.get(node.idString()))
            .allMatch(state -> state != null && Fields.<Long>get(state, "failedConnectAttempts") > 0);
    }

    /** Lets the lowest broker win a tie. Of the brokers that are connecting, Kafka takes the last. */
    @Override
    public LeastLoadedNode leastLoadedNode(long now) {
        Set<String> connecting = Fields.get(this, "connectionStates", "connectingNodes");
        Fields.set(metadata.fetch(), "nodes", metadata.fetch().nodes().stream().sorted(Comparator.comparingInt(
            node -> connecting.contains(node.idString()) ? -node.port() : node.port())).toList());
        return super.leastLoadedNode(now);
    }
}
