package org.apache.kafka.clients.producer;

import java.lang.reflect.Proxy;
import java.util.*;
import java.util.concurrent.*;
import java.util.function.*;
import org.apache.kafka.clients.*;
import org.apache.kafka.clients.producer.internals.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.internals.ClusterResourceListeners;
import org.apache.kafka.common.message.ApiVersionsResponseData.FinalizedFeatureKey;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.utils.*;
import org.slf4j.Logger;
import scripted.*;

/** A real KafkaProducer and NetworkClient on a Wire, without random order or the system's clock, and by default without jitter. */
final class Client implements Time {
    /** The Sender is at rest after this many polls in which nothing happened. */
    private static final int QUIET_POLLS = 4;

    final Wire wire;
    final KafkaProducer<byte[], byte[]> producer;
    final NetworkClient network;
    final Application application = new Application(this::milliseconds);
    long now = 1_000_000;
    boolean sleeping;
    /** Whether one of Kafka's response handlers has thrown an exception, which the client only logs. */
    boolean handlerFailed;
    private final ProducerMetadata metadata;
    private final ApiVersions versions = new ApiVersions();
    private final NodeApiVersions brokerVersions;
    private final CompletableFuture<Runnable> atRest = new CompletableFuture<>();
    private int quietPolls;
    private boolean jittered;

    Client(Map<String, Object> settings, int transactionVersion, Consumer<String> report) {
        wire = new Wire(event -> {
            quietPolls = 0;
            report.accept(event);
        }, (broker, request) -> Brokers.describe(request));
        brokerVersions = new NodeApiVersions(NodeApiVersions.create().allSupportedApiVersions().values(), List.of(),
            List.of(new FinalizedFeatureKey().setName("transaction.version").setMaxVersionLevel((short) transactionVersion)), 1);
        var serializer = new ByteArraySerializer();
        var config = new ProducerConfig(ProducerConfig.appendSerializerToConfig(settings, serializer, serializer));
        var listeners = new ClusterResourceListeners();
        listeners.maybeAdd((ClusterResourceListener) resource -> sortPartitions());
        metadata = new ProducerMetadata(config.getLong("retry.backoff.ms"), config.getLong("retry.backoff.max.ms"),
            config.getLong("metadata.max.age.ms"), config.getLong("metadata.max.idle.ms"), new LogContext(), listeners, this);
        metadata.bootstrap(ClientUtils.parseAndValidateAddresses(config));
        // The model asks for all topics at once, so none is new to it.
        metadata.add(Brokers.TOPIC, now);
        Fields.<Set<String>>get(metadata, "newTopics").clear();
        network = newNetwork(config);
        producer = new KafkaProducer<>(config, serializer, serializer, metadata, network, null, versions, this);
        Fields.set(Fields.get(producer, "accumulator", "retryBackoff"), "jitter", 0.0);
        Fields.set(Fields.get(producer, "accumulator", "free"), "lock", application.new PoolLock());
        wire.onWakeup = this::replaceLatches;
    }

    /** Calls step on the Sender thread whenever that is at rest or asleep, until step throws Ended. */
    void run(Runnable step) throws InterruptedException {
        Thread sender = Fields.get(producer, "ioThread");
        sender.setUncaughtExceptionHandler((thread, error) -> {
            if (!(error instanceof Application.Ended)) {
                error.printStackTrace();
                System.exit(1);
            }
        });
        atRest.complete(step);
        sender.join();
        application.stop();
        producer.close(java.time.Duration.ZERO);
    }

    /** Restores the jitter, from a seeded source, and Kafka's own rule for a rebootstrap. Every poll is then followed by a step. */
    void restoreJitter(Random random) {
        jittered = true;
        addJitter(metadata, "refreshBackoff", random);
        addJitter(Fields.get(network, "connectionStates"), "reconnectBackoff", random);
        addJitter(Fields.get(producer, "accumulator"), "retryBackoff", random);
    }

    private static void addJitter(Object owner, String field, Random random) {
        ExponentialBackoff plain = Fields.get(owner, field);
        long max = Fields.get(plain, "maxInterval");
        double jitter = CommonClientConfigs.RETRY_BACKOFF_JITTER;
        Fields.set(owner, field, new ExponentialBackoff(plain.initialInterval(), 2, max, 0) {
            @Override
            public long backoff(long attempts) {
                return Math.min((long) (plain.backoff(attempts) * random.nextDouble(1 - jitter, 1 + jitter)), max);
            }
        });
    }

    boolean bootstrapping() {
        return metadata.fetch().isBootstrapConfigured();
    }

    void accept(Wire.Connection connection) {
        versions.update(connection.id, brokerVersions);
        wire.accept(connection);
    }

    private Network newNetwork(ProducerConfig config) {
        return new Network(config, config.getInt("max.in.flight.requests.per.connection"), metadata, wire, this, versions, watchedLog()) {
            @Override
            public List<ClientResponse> poll(long timeout, long time) {
                atRest.join();
                List<ClientResponse> responses = super.poll(timeout, time);
                if (application.resume()) {
                    quietPolls = 0;
                } else if (jittered || ++quietPolls >= QUIET_POLLS) {
                    step();
                }
                return responses;
            }

            @Override
            protected boolean mayRebootstrap() {
                return jittered || super.mayRebootstrap();
            }
        };
    }

    private LogContext watchedLog() {
        return new LogContext() {
            @Override
            public Logger logger(Class<?> owner) {
                return (Logger) Proxy.newProxyInstance(Logger.class.getClassLoader(), new Class<?>[] {Logger.class},
                    (self, method, args) -> {
                        handlerFailed |= method.getName().equals("error");
                        return method.getReturnType() == boolean.class ? Boolean.FALSE : null;
                    });
            }
        };
    }

    /** Whether Kafka reorders requests of one priority at every poll, while FindCoordinator has no broker to go to. */
    boolean shufflesRequests() {
        Object manager = Fields.get(producer, "transactionManager");
        if (manager == null) {
            return false;
        }
        Queue<?> requests = Fields.get(manager, "pendingRequests");
        return requests.size() > 2 && requests.peek().getClass().getSimpleName().equals("FindCoordinatorHandler");
    }

    private void step() {
        quietPolls = 0;
        try {
            atRest.join().run();
        } catch (RuntimeException e) {
            throw new AssertionError(e); // the Sender would swallow an exception
        }
    }

    /** Kafka drains a broker's partitions in the order of their hashes, and the model in ascending order. */
    private void sortPartitions() {
        Map<Integer, List<PartitionInfo>> sorted = new HashMap<>();
        for (Node node : metadata.fetch().nodes()) {
            sorted.put(node.id(), metadata.fetch().partitionsForNode(node.id()).stream()
                .sorted(Comparator.comparingInt(PartitionInfo::partition)).toList());
        }
        Fields.set(metadata.fetch(), "partitionsByNode", sorted);
    }

    /** Puts the results that a transactional call may wait for on this clock. */
    private void replaceLatches() {
        Object manager = Fields.get(producer, "transactionManager");
        if (manager == null) {
            return;
        }
        for (Object handler : Fields.<Collection<?>>get(manager, "pendingRequests")) {
            Object result = Fields.get(handler, "result");
            CountDownLatch latch = Fields.get(result, "latch");
            if (!(latch instanceof Application.Latch)) {
                Fields.set(result, "latch", application.new Latch(latch.getCount()));
            }
        }
    }

    @Override
    public long milliseconds() {
        return now;
    }

    @Override
    public long nanoseconds() {
        return TimeUnit.MILLISECONDS.toNanos(now);
    }

    @Override
    public void sleep(long millis) {
        sleeping = true;
        for (long end = now + millis; now < end; ) {
            application.resume();
            step();
        }
        sleeping = false;
    }

    @Override
    public void waitObject(Object monitor, Supplier<Boolean> condition, long deadline) {
        // Every rebootstrap counts as an update, and would wake send() only to let it block again.
        if (!application.await(monitor, () -> condition.get() && !metadata.fetch().isBootstrapConfigured(), deadline)) {
            throw new org.apache.kafka.common.errors.TimeoutException();
        }
    }
}
