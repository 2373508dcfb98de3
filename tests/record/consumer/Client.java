package org.apache.kafka.clients.consumer;

import java.time.Duration;
import java.util.*;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.*;
import org.apache.kafka.clients.*;
import org.apache.kafka.clients.consumer.internals.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.errors.FencedInstanceIdException;
import org.apache.kafka.common.internals.ClusterResourceListeners;
import org.apache.kafka.common.requests.*;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.utils.*;
import scripted.*;

/** A real KafkaConsumer on a Wire, without jitter or the system's clock. Its two threads take turns on the caller's thread. */
final class Client implements Time, ConsumerRebalanceListener {
    /** The consumer is at rest after this many rounds in which nothing happened. */
    private static final int QUIET_ROUNDS = 4;
    private static final int MAX_IN_FLIGHT = 100;

    /** Thrown by a step to end the history. */
    static final class Ended extends Error {}

    final Wire wire;
    final KafkaConsumer<byte[], byte[]> consumer;
    long now = 1_000_000;
    /** Whether the application calls poll again and again. It stops when a poll returns records. */
    boolean polling;
    /** Whether the application is inside a call. */
    boolean blocked;
    boolean failed;
    boolean ended;
    /** Why the rest of the history is not compared, or null. */
    String ending;
    private boolean closing;
    private final SubscriptionState subscriptions;
    private final Object coordinator;
    private final java.util.function.Consumer<String> report;
    private final Runnable step;
    private final long retryBackoff;
    private long heartbeatSleepsUntil;
    private int quietRounds;

    /** step runs whenever the consumer is at rest. */
    Client(Map<String, Object> settings, java.util.function.Consumer<String> events, BiFunction<Integer, AbstractRequest, String> describe, Runnable step) {
        this.step = step;
        report = event -> {
            quietRounds = 0;
            events.accept(event);
        };
        wire = new Wire(report, describe);
        var bytes = new ByteArrayDeserializer();
        var config = new ConsumerConfig(ConsumerConfig.appendDeserializerToConfig(settings, bytes, bytes));
        retryBackoff = config.getLong("retry.backoff.ms");
        subscriptions = ConsumerUtils.createSubscriptionState(config, new LogContext());
        var metadata = new ConsumerMetadata(config, subscriptions, new LogContext(), new ClusterResourceListeners()) {
            /** The last line of ConsumerNetworkClient.poll calls this, without its lock. */
            @Override
            public void maybeThrowAnyException() {
                super.maybeThrowAnyException();
                if (wire.idleMillis > 0) {
                    waitInCall();
                }
            }
        };
        metadata.bootstrap(ClientUtils.parseAndValidateAddresses(config));
        Network network = newNetwork(config, metadata);
        consumer = new KafkaConsumer<>(new LogContext(), this, config, bytes, bytes, network, subscriptions, metadata,
            ConsumerPartitionAssignor.getAssignorInstances(config.getList("partition.assignment.strategy"), Map.of()).stream()
                .map(assignor -> assignor instanceof CooperativeStickyAssignor ? new WatchedStickyAssignor() : assignor).toList());
        Fields.set(network, "apiVersions", Fields.get(consumer, "delegate", "offsetFetcher", "apiVersions"));
        coordinator = Fields.get(consumer, "delegate", "coordinator");
        Fields.set(Fields.get(coordinator, "retryBackoff"), "jitter", 0.0);
        Fields.set(Fields.get(coordinator, "heartbeat", "retryBackoff"), "jitter", 0.0);
        consumer.subscribe(List.of(Brokers.TOPIC), this);
    }

    private Network newNetwork(ConsumerConfig config, Metadata metadata) {
        NodeApiVersions versions = NodeApiVersions.create();
        long earliestTrigger = config.getLong("metadata.recovery.rebootstrap.trigger.ms") - config.getLong("reconnect.backoff.max.ms");
        return new Network(config, MAX_IN_FLIGHT, metadata, wire, this, new ApiVersions(), new LogContext()) {
            @Override
            public List<ClientResponse> poll(long timeout, long stale) {
                wire.idleMillis = 0;
                // The trigger counts from the last poll at which all addresses were in their backoff, which depends on how often it polls.
                if (metadata.fetch().isBootstrapConfigured() && Fields.<MetadataUpdater>get(this, "metadataUpdater").needsRebootstrap(now, earliestTrigger)) {
                    ending = "the time of a repeated rebootstrap is open";
                }
                List<ClientResponse> responses = super.poll(timeout, now);
                responses.forEach(Client.this::checkValidation);
                wire.connected().stream().filter(wire::isChannelReady).forEach(id -> Fields.<ApiVersions>get(this, "apiVersions").update(id, versions));
                return responses;
            }

            // A step moves the clock between two polls, when a blocking call has already read it.
            @Override public boolean ready(Node node, long stale) { return super.ready(node, now); }
            @Override public void send(ClientRequest request, long stale) { super.send(request, now); }
            @Override protected boolean mayRebootstrap() { return true; }
        };
    }

    /** Kafka's assignor counts the partitions that members own beyond the leader's metadata. It then keeps some of them, or throws. */
    private final class WatchedStickyAssignor extends CooperativeStickyAssignor {
        @Override
        public GroupAssignment assign(Cluster cluster, GroupSubscription group) {
            if (group.groupSubscription().values().stream().flatMap(member -> member.ownedPartitions().stream()).anyMatch(tp -> cluster.partition(tp) == null)) {
                ending = "the sticky assignor got an unknown partition";
            }
            return super.assign(cluster, group);
        }
    }

    /** The handler throws at an error for a partition that is no longer assigned, and skips the rest of its work in the order of hashes. */
    private void checkValidation(ClientResponse response) {
        if (response.responseBody() instanceof OffsetsForLeaderEpochResponse ends && ends.data().topics().find(Brokers.TOPIC).partitions().stream()
                .anyMatch(end -> end.errorCode() != 0 && !subscriptions.isAssigned(new TopicPartition(Brokers.TOPIC, end.partition())))) {
            ending = "a handler threw";
        }
    }

    /** Returns when a step has thrown Ended. */
    void run() {
        try {
            while (true) {
                if (polling) {
                    call("poll", this::poll);
                }
                endRound();
            }
        } catch (Ended e) {
            return;
        }
    }

    /** A poll with a timeout sleeps in pollForFetches, unless it looks for the coordinator. So that is where news arrives. */
    private void poll() {
        if (knowsCoordinator()) {
            Fields.<ConsumerNetworkClient>get(coordinator, "client").pollNoWakeup();
        }
        ConsumerRecords<byte[], byte[]> records = consumer.poll(Duration.ZERO);
        if (!records.isEmpty()) {
            polling = false;
            report.accept("app records" + Text.words(records.partitions(),
                tp -> "p" + tp.partition() + ":" + Text.list(records.records(tp).stream().map(ConsumerRecord::offset).toList())));
        }
    }

    void commitSync() {
        call("commit", () -> {
            consumer.commitSync();
            report.accept("app commit ok");
        });
    }

    /** The model has no fetch sessions to close. */
    void close() {
        Fields.set(Fields.get(consumer, "delegate"), "fetcher", null);
        closing = true;
        call("close", () -> {
            consumer.close();
            report.accept("app closed");
        });
        ended = true;
    }

    private void call(String name, Runnable call) {
        blocked = true;
        try {
            call.run();
        } catch (RuntimeException e) {
            if (e.getCause() instanceof Error error) {
                throw error; // close wraps whatever a step throws
            }
            report.accept("app " + name + " " + e.getClass().getSimpleName().replace("Exception", ""));
            failed |= name.equals("poll");
            ended |= failed && e instanceof FencedInstanceIdException;
            polling = false;
        }
        blocked = false;
    }

    /** The application's thread sleeps, in the selector or for a backoff. */
    private void waitInCall() {
        if (!Heartbeats.isRunning()) {
            endRound();
        }
    }

    private void endRound() {
        heartbeat();
        if (++quietRounds >= QUIET_ROUNDS) {
            long before = now;
            quietRounds = 0;
            step.run();
            quietRounds = now > before && quietRounds == 0 && !blocked ? QUIET_ROUNDS / 2 : 0; // most instants bring nothing
        }
    }

    /**
     * The thread has a turn at every instant, and so is never late. But it keeps its pauses in the search for a coordinator,
     * and a poll with a timeout would hold the coordinator's lock for that search.
     */
    private void heartbeat() {
        BaseHeartbeatThread thread = Fields.get(coordinator, "heartbeatThread");
        boolean waits = Thread.holdsLock(coordinator) || !knowsCoordinator() && (polling || now < heartbeatSleepsUntil);
        if (thread != null && thread.isEnabled() && !waits && Heartbeats.turn(thread) && !knowsCoordinator()) {
            heartbeatSleepsUntil = now + retryBackoff;
        }
    }

    private boolean knowsCoordinator() {
        return Fields.get(coordinator, "coordinator") != null;
    }

    /** Whether a commitSync would have no offsets, and only wait for an automatic commit. */
    boolean hasOnlyEarlierCommits() {
        return subscriptions.allConsumed().isEmpty() && Fields.<AtomicInteger>get(coordinator, "inFlightAsyncCommits").get() > 0;
    }

    /** The offset of each assigned partition that has a valid position. */
    String positions() {
        return Text.words(subscriptions.allConsumed().entrySet(), e -> "p" + e.getKey().partition() + "@" + e.getValue().offset());
    }

    @Override public void onPartitionsAssigned(Collection<TopicPartition> partitions) { listen("assigned", partitions); }
    @Override public void onPartitionsRevoked(Collection<TopicPartition> partitions) { listen("revoked", partitions); }
    @Override public void onPartitionsLost(Collection<TopicPartition> partitions) { listen("lost", partitions); }

    private void listen(String callback, Collection<TopicPartition> partitions) {
        if (!partitions.isEmpty()) {
            report.accept("app " + (closing ? "revoked" : callback) + " " + Text.partitions(partitions));
        }
    }

    @Override public long milliseconds() { return now; }
    @Override public long nanoseconds() { return TimeUnit.MILLISECONDS.toNanos(now); }
    @Override public void waitObject(Object monitor, Supplier<Boolean> condition, long deadline) { throw new AssertionError(); }

    @Override
    public void sleep(long millis) {
        for (long end = now + millis; now < end; ) {
            waitInCall();
        }
    }
}
