package org.apache.kafka.clients.producer;

import java.util.*;
import scripted.Wire;

/** Outages RUNS prints when a KafkaProducer with jitter and default backoffs rebootstraps. README.md has the format. */
public final class Outages {
    private static final int MAX_BROKERS = 5;
    private static final int HEALTHY_MILLIS = 2000;
    private static final int OUTAGE_MILLIS = 400_000;
    private static final int MAX_BACKOFF_MILLIS = 1000;
    private static final long NEVER = Long.MAX_VALUE;

    /** The first `down` brokers fail, and the application then sends a record to each of the first `leaders`. */
    private record Scenario(int brokers, int down, Brokers.Health failure, int leaders) {}

    private final Scenario scenario;
    private final Brokers brokers;
    private final Client client;
    private final long outageStart;
    private boolean started;
    private boolean failed;
    private long result = NEVER;

    public static void main(String[] args) throws InterruptedException {
        System.setProperty("log4j2.level", "OFF");
        SplittableRandom seeds = new SplittableRandom(1);
        for (Scenario scenario : scenarios()) {
            long[] times = new long[Integer.parseInt(args[0])];
            for (int run = 0; run < times.length; run++) {
                Outages outage = new Outages(new Random(seeds.nextLong()), scenario);
                outage.client.run(outage::afterPoll);
                times[run] = outage.result;
            }
            System.out.printf("brokers=%d down=%d failure=%s leaders=%d |", scenario.brokers, scenario.down, scenario.failure, scenario.leaders);
            Arrays.stream(times).sorted().forEach(time -> System.out.print(time == NEVER ? " never" : " " + time));
            System.out.println();
        }
    }

    private static Set<Scenario> scenarios() {
        Set<Scenario> all = new LinkedHashSet<>();
        for (int brokers = 1; brokers <= MAX_BROKERS; brokers++) {
            for (int leaders = 0; leaders <= brokers; leaders++) {
                all.add(new Scenario(brokers, brokers, Brokers.Health.DOWN, leaders));
            }
        }
        for (int brokers : new int[] {1, 2, 3, 5}) {
            all.add(new Scenario(brokers, brokers, Brokers.Health.SILENT, 1));
            if (brokers > 1) {
                all.add(new Scenario(brokers, brokers - 1, Brokers.Health.DOWN, 1));
            }
        }
        return all;
    }

    private Outages(Random random, Scenario scenario) {
        this.scenario = scenario;
        brokers = new Brokers(random, random, scenario.brokers, scenario.brokers, 0);
        brokers.leadOneEach();
        client = new Client(Map.of("bootstrap.servers", brokers.addresses(), "enable.idempotence", "false",
            "metric.reporters", "", "enable.metrics.push", "false"), 2, event -> {});
        client.restoreJitter(random);
        outageStart = client.now + HEALTHY_MILLIS;
    }

    private void afterPoll() {
        long end = failed ? outageStart + OUTAGE_MILLIS : outageStart;
        if (failed && client.bootstrapping()) {
            result = client.now - outageStart;
            throw new Application.Ended();
        } else if (!started) {
            started = true;
            send(Math.max(scenario.leaders, 1));
        } else if (client.now < end) {
            client.now += serve() ? 1 : Math.min(sleepMillis(), end - client.now);
        } else if (!failed) {
            failed = true;
            brokers.health.replaceAll((id, health) -> id <= scenario.down ? scenario.failure : health);
            serve();
            send(scenario.leaders);
        } else {
            throw new Application.Ended();
        }
    }

    /** A real sender oversleeps a little. Woken exactly at a request's timeout, it would sleep for another one. */
    private long sleepMillis() {
        return client.wire.idleMillis + (client.wire.idleMillis > MAX_BACKOFF_MILLIS ? 1 : 0);
    }

    /** Sends a record to each of the first partitions. */
    private void send(int partitions) {
        client.application.start(() -> {
            for (int partition = 0; partition < partitions; partition++) {
                client.producer.send(new ProducerRecord<>(Brokers.TOPIC, partition, new byte[Short.BYTES], new byte[1]));
            }
        });
    }

    /** Refuses, accepts or answers on each connection, and reports whether there was anything to do. */
    private boolean serve() {
        boolean served = false;
        for (Wire.Connection connection : List.copyOf(client.wire.connections.values())) {
            if (brokers.health.get(connection.broker()) == Brokers.Health.SILENT) {
                continue;
            } else if (!brokers.live().contains(connection.broker())) {
                client.wire.drop(connection);
            } else if (!connection.open) {
                client.accept(connection);
            } else if (!connection.requests.isEmpty()) {
                client.wire.answer(connection, brokers.answer(connection.broker(), connection.requests.peek().body(), -1).message());
            } else {
                continue;
            }
            served = true;
        }
        return served;
    }
}
