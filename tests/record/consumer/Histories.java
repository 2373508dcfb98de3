package org.apache.kafka.clients.consumer;

import java.util.*;
import org.apache.kafka.clients.consumer.Brokers.Health;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiKeys;
import scripted.Wire;

/** Histories COUNT SEED prints random histories of KafkaConsumer. README.md has the format. */
public final class Histories {
    private static final int STEPS = 200;
    /** Every wait, backoff and timeout is a multiple of this many milliseconds. */
    private static final int GRID = 50;
    private static final int MAX_PARTITIONS = 5;

    private final Random random;
    private final Brokers brokers;
    private final Client client;
    private final int faultWeight;
    private final boolean transactions;
    private final boolean isStatic;
    private final StringBuilder out = new StringBuilder();
    /** What the consumer has done in this millisecond. */
    private final List<String> events = new ArrayList<>();
    /** How far after the grid something has happened. A timeout ends a millisecond late, so the clock stops up to one further. */
    private long latest;
    private String positions = "";
    private int steps;
    private long stepStart;
    private long waitEnd;
    /** The application does not poll before this step. */
    private int hangsUntil;

    public static void main(String[] args) throws Exception {
        System.setProperty("log4j2.level", "OFF");
        Heartbeats.install();
        long first = Long.parseLong(args[1]);
        for (long seed = first; seed < first + Long.parseLong(args[0]); seed++) {
            Histories history = new Histories(seed);
            history.client.run();
            System.out.println(history.out + "\n");
        }
    }

    private Histories(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
        faultWeight = oneOf(0, 1, 2, 4);
        transactions = random.nextBoolean();
        brokers = new Brokers(random, oneOf(1, 2, 3, 3), oneOf(0, 3, 10, 20));
        Map<String, Object> settings = settings();
        isStatic = settings.containsKey("group.instance.id");
        for (int i = oneOf(0, 1, 1, 2, 2, 2, 3, 3, 3, 4); i > 0; i--) {
            brokers.addPartition();
            for (int batches = random.nextInt(6); batches > 0; batches--) {
                brokers.partitions.getLast().append(random, transactions);
            }
            if (random.nextBoolean() || settings.get("auto.offset.reset").equals("none") && random.nextInt(8) > 0) {
                brokers.group.commitForOthers(brokers.partitions.size() - 1);
            }
        }
        out.append("history " + seed + " brokers=" + brokers.health.size());
        settings.forEach((name, value) -> out.append(" " + name + "=" + value));
        out.append("\npoll");
        settings.compute("partition.assignment.strategy", (_, names) -> names.toString().replaceAll("\\w+", getClass().getPackageName() + ".$0"));
        settings.putAll(Map.of("bootstrap.servers", brokers.addresses(), "group.id", Group.ID));
        client = new Client(settings, events::add, brokers::describe, this::atRest);
        client.polling = true;
        stepStart = client.now;
    }

    private Map<String, Object> settings() {
        Map<String, Object> settings = new TreeMap<>();
        settings.put("partition.assignment.strategy", oneOf("RangeAssignor", "RoundRobinAssignor", "RangeAssignor,CooperativeStickyAssignor",
            "CooperativeStickyAssignor", "CooperativeStickyAssignor", "CooperativeStickyAssignor"));
        settings.put("enable.auto.commit", random.nextInt(3) > 0);
        settings.put("auto.commit.interval.ms", oneOf(500, 2000, 5000));
        settings.put("auto.offset.reset", oneOf("earliest", "earliest", "earliest", "latest", "latest", "none"));
        settings.put("isolation.level", oneOf("read_uncommitted", "read_committed"));
        settings.put("max.poll.records", oneOf(1, 3, 500));
        settings.put("max.poll.interval.ms", oneOf(2000, 10_000, 300_000));
        settings.put("session.timeout.ms", oneOf(6000, 10_000, 45_000));
        settings.put("heartbeat.interval.ms", oneOf(500, 1000, 3000));
        settings.put("metadata.max.age.ms", oneOf(1500, 10_000, 300_000));
        if (random.nextInt(4) == 0) {
            settings.put("group.instance.id", "i");
        }
        return settings;
    }

    @SafeVarargs
    private <T> T oneOf(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private void atRest() {
        if (client.ending != null && steps <= STEPS) {
            out.setLength(out.lastIndexOf("\n"));
            out.append("\n# " + client.ending);
            steps = STEPS + 1;
        }
        if (steps > STEPS) {
            throw new Client.Ended(); // again and again, since close catches it
        }
        printEvents();
        if (client.now >= waitEnd) {
            if (++steps > STEPS || client.ended) {
                throw new Client.Ended();
            }
            stepStart = client.now;
            changeCluster();
            nextStep().run();
        } else {
            client.now += client.now % GRID <= latest ? 1 : GRID - client.now % GRID;
        }
    }

    /** The order of events matters only within a connection or the application, which their first word names. */
    private void printEvents() {
        if (!client.ended && !client.positions().equals(positions)) {
            positions = client.positions();
            events.add("at" + positions);
        }
        if (!events.isEmpty() && client.now > stepStart) {
            out.append(" | +" + (client.now - stepStart));
            latest = Math.max(latest, client.now % GRID);
        }
        events.sort(Comparator.comparing(event -> event.split(" ")[0]));
        events.forEach(event -> out.append(" | " + event));
        events.clear();
    }

    /** The consumer learns of these changes only through later steps. */
    private void changeCluster() {
        int index = brokers.partitions.isEmpty() ? -1 : random.nextInt(brokers.partitions.size());
        if (random.nextInt(12) == 0) {
            brokers.health.replaceAll((_, health) -> random.nextBoolean() ? Health.UP : health);
        }
        if (brokers.partitions.size() < MAX_PARTITIONS && random.nextInt(index < 0 ? 20 : 200) == 0) {
            brokers.addPartition();
        }
        if (random.nextInt(60) == 0) {
            brokers.group.change();
        }
        if (index < 0) {
            return;
        }
        Partition partition = brokers.partitions.get(index);
        if (random.nextInt(3) == 0) {
            partition.append(random, transactions);
        }
        if (random.nextInt(40) >= faultWeight) {
            return;
        }
        Health failure = oneOf(Health.DOWN, Health.DOWN, Health.SILENT);
        switch (random.nextInt(16)) {
            case 0 -> brokers.health.replaceAll((_, _) -> failure);
            case 1, 2, 3 -> brokers.health.put(1 + random.nextInt(brokers.health.size()), failure);
            case 4 -> brokers.moveCoordinator();
            case 5, 6 -> brokers.group.expel();
            case 7 -> brokers.group.commitForOthers(index);
            case 8 -> partition.start = random.nextLong(partition.start, partition.end() + 1);
            case 9 -> brokers.group.fenced = isStatic;
            default -> brokers.elect(partition);
        }
    }

    private Runnable nextStep() {
        List<Runnable> choices = new ArrayList<>();
        offer(choices, 30, () -> pass(GRID * (1 + random.nextInt(random.nextInt(30) > 0 ? oneOf(2, 2, 6, 20, 60) : random.nextInt(25) > 0 ? 800 : 8000))));
        if (!client.blocked) {
            offerCalls(choices);
        }
        for (Wire.Connection connection : client.wire.connections.values()) {
            Health health = brokers.health.get(connection.broker());
            if (health == Health.DOWN) {
                offer(choices, 100, () -> drop(connection));
            } else if (health == Health.UP && !connection.open) {
                offer(choices, 200, () -> accept(connection));
            } else if (health == Health.UP && !connection.requests.isEmpty()) {
                offer(choices, connection.requests.peek().body().apiKey() == ApiKeys.FETCH ? 40 : 150, () -> answer(connection));
                offer(choices, faultWeight, () -> drop(connection));
            }
        }
        return choices.get(random.nextInt(choices.size()));
    }

    /** An application whose poll has thrown can only close the consumer. */
    private void offerCalls(List<Runnable> choices) {
        boolean mayCommit = !client.hasOnlyEarlierCommits();
        offer(choices, !mayCommit ? 0 : client.failed ? 100 : steps > STEPS - 30 ? 6 : 0, () -> call("close", client::close));
        if (client.failed || steps < hangsUntil) {
            return;
        }
        if (client.polling) {
            offer(choices, 3, () -> call("busy", () -> hangsUntil = steps + oneOf(0, 0, 15)));
        } else {
            offer(choices, 100, () -> call("poll", () -> client.polling = true));
            offer(choices, mayCommit ? 15 : 0, () -> call("commit", client::commitSync));
        }
        Set<TopicPartition> assigned = client.consumer.assignment();
        if (!client.polling && !assigned.isEmpty()) {
            offer(choices, 2, () -> call("pause", () -> client.consumer.pause(assigned)));
            offer(choices, 2, () -> call("earliest", () -> client.consumer.seekToBeginning(assigned)));
            offer(choices, 2, () -> call("latest", () -> client.consumer.seekToEnd(assigned)));
        }
        if (!client.consumer.paused().isEmpty()) {
            offer(choices, 15, () -> call("resume", () -> client.consumer.resume(assigned)));
        }
    }

    private static void offer(List<Runnable> choices, int weight, Runnable step) {
        choices.addAll(Collections.nCopies(weight, step));
    }

    private void call(String name, Runnable call) {
        out.append("\n" + name);
        client.polling = false;
        call.run();
    }

    private void pass(int millis) {
        out.append("\nwait " + millis);
        waitEnd = client.now + millis;
    }

    private void accept(Wire.Connection connection) {
        out.append("\naccept " + connection.name());
        client.wire.accept(connection);
    }

    /** The broker may have handled a request, whose response is then lost. */
    private void drop(Wire.Connection connection) {
        out.append("\ndrop " + connection.name());
        connection.requests.stream().limit(random.nextInt(2)).forEach(request -> brokers.answer(connection.broker(), request.body()));
        client.wire.drop(connection);
    }

    private void answer(Wire.Connection connection) {
        Brokers.Answer answer = brokers.answer(connection.broker(), connection.requests.peek().body());
        out.append("\nanswer " + connection.name() + " " + answer.text());
        client.wire.answer(connection, answer.message());
    }
}
