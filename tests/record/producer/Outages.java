package org.apache.kafka.clients.producer;

import java.util.*;

/** Outages COUNT SEED prints when a KafkaProducer with jitter and default backoffs rebootstraps. README.md has the format. */
public final class Outages {
    /** The number of brokers, and how many of them go down. */
    private static final int[][] CLUSTERS = {{2, 1}, {2, 2}, {3, 2}, {3, 3}, {5, 4}, {5, 5}};
    private static final int HEALTHY_MILLIS = 2000;
    private static final int OUTAGE_MILLIS = 100_000;

    private final Brokers brokers;
    private final Client client;
    private final int down;
    private final long outageStart;
    private int sends;
    private String result = "never";

    public static void main(String[] args) throws InterruptedException {
        System.setProperty("log4j2.level", "OFF");
        long first = Long.parseLong(args[1]);
        for (long seed = first; seed < first + Long.parseLong(args[0]); seed++) {
            int[] cluster = CLUSTERS[(int) (seed % CLUSTERS.length)];
            Outages outage = new Outages(seed, cluster[0], cluster[1]);
            outage.client.run(outage::afterPoll);
            System.out.println("outage " + seed + " brokers=" + cluster[0] + " down=" + cluster[1] + " | " + outage.result);
        }
    }

    private Outages(long seed, int brokerCount, int down) {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        this.down = down;
        brokers = new Brokers(random, random, brokerCount, 1, 0);
        brokers.lead(1);
        client = new Client(Map.of("bootstrap.servers", brokers.addresses(), "enable.idempotence", "false",
            "metric.reporters", "", "enable.metrics.push", "false"), 2, event -> {});
        client.restoreJitter(random);
        outageStart = client.now + HEALTHY_MILLIS;
    }

    private void afterPoll() {
        long end = sends < 2 ? outageStart : outageStart + OUTAGE_MILLIS;
        if (sends == 2 && client.bootstrapping()) {
            result = "+" + (client.now - outageStart);
            throw new Application.Ended();
        } else if (sends == 0) {
            send();
        } else if (client.now < end) {
            client.now += serve() ? 1 : Math.min(client.wire.idleMillis, end - client.now);
        } else if (sends == 1) {
            brokers.health.replaceAll((id, health) -> id <= down ? Brokers.Health.DOWN : health);
            serve();
            send();
        } else {
            throw new Application.Ended();
        }
    }

    private void send() {
        sends++;
        client.application.start(() -> client.producer.send(new ProducerRecord<>(Brokers.TOPIC, 0, new byte[Short.BYTES], new byte[1])));
    }

    /** Refuses, accepts or answers on each connection, and reports whether there was anything to do. */
    private boolean serve() {
        boolean served = false;
        for (Wire.Connection connection : List.copyOf(client.wire.connections.values())) {
            if (!brokers.live().contains(connection.broker())) {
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
