package org.apache.kafka.clients.producer;

import java.nio.ByteBuffer;
import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.errors.*;
import scripted.Wire;

/** Histories COUNT SEED prints random histories of KafkaProducer. README.md has the format. */
public final class Histories {
    private static final int STEPS = 120;
    /** A producer that refuses this many calls in a row is taken for dead. */
    private static final int REFUSALS = 6;

    private final Random random;
    private final Brokers brokers;
    private final Client client;
    private final int partitions;
    private final int faultWeight;
    private final boolean transactional;
    private final StringBuilder out = new StringBuilder();
    /** What the producer has done in this millisecond. */
    private final List<String> events = new ArrayList<>();
    private final Set<Integer> finished = new HashSet<>();
    private int steps;
    private int sends;
    private int refusals;
    private long stepStart;
    private long waitEnd;
    /** The call that a correct application makes next; "send" stands for anything inside a transaction. */
    private String due = "init";

    public static void main(String[] args) throws InterruptedException {
        System.setProperty("log4j2.level", "OFF");
        long first = Long.parseLong(args[1]);
        for (long seed = first; seed < first + Long.parseLong(args[0]); seed++) {
            System.out.println(new Histories(seed).play());
        }
    }

    private Histories(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
        int brokerCount = oneOf(1, 2, 3, 3);
        int transactionVersion = oneOf(1, 2);
        partitions = oneOf(1, 2, 3);
        faultWeight = oneOf(0, 1, 2, 4);
        brokers = new Brokers(random, new Random(new SplittableRandom(-seed).nextLong()), brokerCount, partitions, oneOf(0, 10, 20, 35));
        Map<String, Object> settings = settings();
        transactional = settings.containsKey("transactional.id");
        out.append("history " + seed + " brokers=" + brokerCount + " transaction.version=" + transactionVersion);
        settings.forEach((name, value) -> out.append(" " + name + "=" + value));
        out.append("\nstart");
        settings.put("bootstrap.servers", brokers.addresses());
        settings.put("metric.reporters", "");
        settings.put("enable.metrics.push", "false");
        client = new Client(settings, transactionVersion, events::add);
        stepStart = client.now;
    }

    private Map<String, Object> settings() {
        Map<String, Object> settings = new TreeMap<>();
        switch (random.nextInt(5)) {
            case 0 -> settings.putAll(Map.of("enable.idempotence", "false", "acks", oneOf("0", "1", "1", "all")));
            case 1, 2 -> settings.put("transactional.id", "x");
            default -> settings.put("enable.idempotence", "true");
        }
        settings.put("retries", oneOf(1, 3, 1000, 1000));
        settings.put("max.in.flight.requests.per.connection", oneOf(1, 2, 5, 5));
        settings.put("linger.ms", oneOf(0, 0, 5, 15));
        settings.put("batch.size", oneOf(0, 120, 250));
        settings.put("buffer.memory", oneOf(600, 1500, 100_000));
        settings.put("max.request.size", oneOf(300, 100_000));
        settings.put("max.block.ms", oneOf(30, 150));
        settings.put("request.timeout.ms", oneOf(25, 60));
        settings.put("delivery.timeout.ms", oneOf(75, 120, 400));
        settings.put("retry.backoff.ms", oneOf(6, 24));
        settings.put("retry.backoff.max.ms", 24);
        settings.put("reconnect.backoff.ms", 4);
        settings.put("reconnect.backoff.max.ms", 16);
        settings.put("socket.connection.setup.timeout.ms", 20);
        settings.put("socket.connection.setup.timeout.max.ms", 40);
        return settings;
    }

    @SafeVarargs
    private <T> T oneOf(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private String play() throws InterruptedException {
        client.run(this::atRest);
        return out + "\n";
    }

    private void atRest() {
        if (client.handlerFailed || client.shufflesRequests()) {
            out.setLength(out.lastIndexOf("\n"));
            out.append(client.handlerFailed ? "\n# a handler threw" : "\n# the order of requests is open");
            throw new Application.Ended();
        }
        printEvents();
        if (client.now >= waitEnd) {
            if (++steps > STEPS || refusals >= REFUSALS) {
                throw new Application.Ended();
            }
            stepStart = client.now;
            changeCluster();
            nextStep().run();
        }
        if (client.now < waitEnd) {
            client.now++;
        }
    }

    /** The order of events matters only within a connection, which their first word names. */
    private void printEvents() {
        if (!events.isEmpty() && client.now > stepStart) {
            out.append(" | +" + (client.now - stepStart));
        }
        events.sort(Comparator.comparing(event -> event.substring(0, event.indexOf(' '))));
        events.forEach(event -> out.append(" | " + event));
        events.clear();
    }

    /** The producer learns of these changes only through later steps. */
    private void changeCluster() {
        if (random.nextInt(12) == 0) {
            brokers.health.replaceAll((id, health) -> random.nextBoolean() ? Brokers.Health.UP : health);
        }
        if (random.nextInt(60) >= faultWeight) {
            return;
        }
        Brokers.Health failure = oneOf(Brokers.Health.DOWN, Brokers.Health.DOWN, Brokers.Health.SILENT);
        switch (random.nextInt(6)) {
            case 0 -> brokers.health.replaceAll((id, health) -> failure);
            case 1, 2 -> brokers.health.put(1 + random.nextInt(brokers.health.size()), failure);
            default -> brokers.elect(true);
        }
    }

    private Runnable nextStep() {
        List<Runnable> choices = new ArrayList<>();
        offer(choices, 10, () -> pass(1 + random.nextInt(oneOf(4, 10, 10, 70))));
        if (!client.application.blocked()) {
            offer(choices, 25, this::call);
        }
        // A sleeping Sender does not poll, so it would see the network's steps only later.
        for (Wire.Connection connection : client.sleeping ? List.<Wire.Connection>of() : client.wire.connections.values()) {
            Brokers.Health health = brokers.health.get(connection.broker());
            if (health == Brokers.Health.DOWN) {
                offer(choices, 60, () -> drop(connection));
            } else if (health == Brokers.Health.UP && !connection.open) {
                offer(choices, 60, () -> accept(connection));
            } else if (health == Brokers.Health.UP && !connection.requests.isEmpty()) {
                boolean produce = connection.requests.peek().body().apiKey().name.equals("Produce");
                offer(choices, produce ? 20 : 60, () -> answer(connection));
                offer(choices, faultWeight, () -> drop(connection));
            }
        }
        return choices.get(random.nextInt(choices.size()));
    }

    private static void offer(List<Runnable> choices, int weight, Runnable step) {
        choices.addAll(Collections.nCopies(weight, step));
    }

    private void pass(int millis) {
        out.append("\nwait " + millis);
        waitEnd = client.now + millis;
    }

    private void accept(Wire.Connection connection) {
        out.append("\naccept " + connection.name());
        client.accept(connection);
    }

    /** The broker may have handled some of the requests, whose responses are then lost. */
    private void drop(Wire.Connection connection) {
        out.append("\ndrop " + connection.name());
        connection.requests.stream().limit(random.nextInt(4))
            .filter(request -> request.body().apiKey().name.equals("Produce"))
            .forEach(request -> brokers.answer(connection.broker(), request.body(), -1));
        client.wire.drop(connection);
    }

    private void answer(Wire.Connection connection) {
        Brokers.Answer answer = brokers.answer(connection.broker(), connection.requests.peek().body(), coordinator());
        out.append("\nanswer " + connection.name() + " " + answer.text());
        client.wire.answer(connection, answer.message());
    }

    /** Any broker but one in its reconnect backoff, for which Kafka would repeat FindCoordinator without a pause. */
    private int coordinator() {
        int id = 1 + random.nextInt(brokers.health.size());
        Node node = new Node(id, Brokers.HOST, Brokers.port(id));
        return client.network.connectionFailed(node) && client.network.connectionDelay(node, client.now) > 0 ? -1 : id;
    }

    private void call() {
        String call = due.equals("send") ? oneOf("send", "send", "send", "send", "send", "offsets", "commit", "commit", "abort") : due;
        if (random.nextInt(20) == 0) {
            call = oneOf("send", "send", "init", "begin", "offsets", "commit", "abort");
        }
        if (!transactional || call.equals("send")) {
            send();
            return;
        }
        out.append("\n" + call);
        String name = call;
        client.application.start(() -> transact(name));
    }

    private void send() {
        int number = ++sends;
        int partition = random.nextInt(60) == 0 ? partitions : random.nextInt(partitions);
        int size = random.nextInt(40) == 0 ? 550 : oneOf(1, 10, 10, 40, 100);
        out.append("\nsend " + number + " p" + partition + " " + size);
        byte[] key = ByteBuffer.allocate(Short.BYTES).putShort((short) number).array();
        var record = new ProducerRecord<>(Brokers.TOPIC, partition, key, new byte[size]);
        client.application.start(() -> {
            try {
                client.producer.send(record, (written, error) -> finish(number, error == null ? "@" + written.offset() : name(error)));
                refusals = 0;
            } catch (RuntimeException e) {
                finish(number, name(e));
                refusals++;
            }
        });
    }

    /** A send that throws may still run its callback later. Only the first result counts. */
    private void finish(int number, String result) {
        if (finished.add(number)) {
            events.add("s" + number + " " + result);
        }
    }

    @SuppressWarnings("removal") // without a consumer, only the constructor gives a ConsumerGroupMetadata
    private void transact(String call) {
        try {
            switch (call) {
                case "init" -> client.producer.initTransactions();
                case "begin" -> client.producer.beginTransaction();
                case "commit" -> client.producer.commitTransaction();
                case "abort" -> client.producer.abortTransaction();
                default -> client.producer.sendOffsetsToTransaction(
                    Map.of(new TopicPartition(Brokers.TOPIC, 0), new OffsetAndMetadata(1)), new ConsumerGroupMetadata("g"));
            }
            events.add(call + " ok");
            due = call.equals("begin") || call.equals("offsets") ? "send" : "begin";
            refusals = 0;
        } catch (RuntimeException e) {
            events.add(call + " " + name(e));
            if (e instanceof TimeoutException) {
                due = call.equals("offsets") ? "abort" : call;
                return;
            }
            refusals++;
            if (e instanceof KafkaException) {
                due = call.equals("init") ? call : "abort";
            } else if (refusals > 1) {
                due = oneOf("init", "begin", "abort");
            }
        }
    }

    /** The class of an error, or of its cause if it is only wrapped, without "Exception". */
    private static String name(Throwable error) {
        if (error.getClass() == KafkaException.class && error.getCause() != null) {
            return name(error.getCause());
        }
        // The model gives the errors that the client makes itself the nearest code of the protocol.
        if (error instanceof TransactionAbortedException || String.valueOf(error.getMessage()).contains("safe to abort")) {
            return "TransactionAbortable";
        }
        return error instanceof UnknownServerException ? "Kafka" : error.getClass().getSimpleName().replace("Exception", "");
    }
}
