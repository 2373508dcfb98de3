package org.apache.kafka.controller;

import java.util.*;
import java.util.stream.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.metadata.*;

/** Histories COUNT SEED prints random histories of Kafka's controller. README.md has the format. */
public final class Histories {
    private static final int STEPS = 30;
    private static final String MIN_ISR = "min.insync.replicas";
    private static final String UNCLEAN = "unclean.leader.election.enable";

    private final Random random;
    private final Quorum quorum;
    private final List<Integer> brokers;
    /** The configs that are set: kafka-configs deletes no others. */
    private final Set<String> configured = new HashSet<>();
    /** Brokers that have asked to shut down: only a new process sends an ordinary heartbeat again. */
    private final Set<Integer> leaving = new HashSet<>();
    private final Map<String, String> printed = new HashMap<>();
    private final StringBuilder out = new StringBuilder();

    public static void main(String[] args) {
        System.setProperty("log4j2.level", "OFF");
        long first = Long.parseLong(args[1]);
        for (long seed = first; seed < first + Long.parseLong(args[0]); seed++) {
            System.out.println(new Histories(seed).play());
        }
    }

    private Histories(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
        brokers = IntStream.rangeClosed(1, 3 + random.nextInt(3)).boxed().toList();
        boolean elr = !oneIn(4);
        int minIsr = 1 + random.nextInt(3);
        quorum = new Quorum(elr, minIsr);
        for (int broker : brokers) {
            quorum.register(broker, "unclean");
            quorum.heartbeat(broker, false);
            printed.put("b" + broker, "active");
        }
        out.append("history %d brokers=%d elr=%d min-isr=%d\n".formatted(seed, brokers.size(), elr ? 1 : 0, minIsr));
    }

    private String play() {
        create("t");
        // Histories differ in their mix, so that some reach long outages and others long reassignments.
        int failures = 2 + random.nextInt(8);
        int moves = random.nextInt(5);
        List<Runnable> mix = new ArrayList<>();
        mix.addAll(Collections.nCopies(failures, this::fail));
        mix.addAll(Collections.nCopies(6, this::recover));
        mix.addAll(Collections.nCopies(6, this::alter));
        mix.addAll(Collections.nCopies(moves, this::reassign));
        mix.addAll(Collections.nCopies(2, this::elect));
        mix.addAll(Collections.nCopies(2, this::configure));
        while (out.chars().filter(c -> c == '\n').count() <= STEPS) {
            if (oneIn(60) && !printed.containsKey("u-0")) {
                create("u");
                continue;
            }
            try {
                pick(mix).run();
            } catch (IllegalArgumentException e) {
                // Kafka fails the whole operation if it would elect a broker that is no longer a replica.
                if (!e.getMessage().endsWith("is not assigned to this partition.")) {
                    throw e;
                }
                return out + "# Kafka threw: " + e.getMessage() + "\n";
            }
        }
        return out.toString();
    }

    private void create(String topic) {
        int factor = oneIn(2) ? 3 : 1 + random.nextInt(brokers.size());
        var assignment = Stream.generate(() -> some(factor)).limit(oneIn(3) ? 2 : 1).toList();
        if (!assignment.stream().allMatch(replicas -> replicas.stream().anyMatch(quorum.cluster::isActive))) {
            return;
        }
        String lists = assignment.stream().map(Histories::list).collect(Collectors.joining(" "));
        print("create " + topic + " " + lists, quorum.create(topic, assignment));
    }

    private void fail() {
        int leader = quorum.partition(pick(quorum.partitions)).leader;
        int broker = leader > 0 && oneIn(3) ? leader : pick(brokers);
        if (quorum.cluster.registration(broker).fenced()) {
            return;
        }
        switch (random.nextInt(12)) {
            case 0 -> register(broker);
            case 1, 2, 3, 4 -> shutDown(broker);
            default -> print("expire " + broker, quorum.expire(broker));
        }
    }

    private void recover() {
        int broker = pick(brokers);
        var registration = quorum.cluster.registration(broker);
        if (registration.fenced()) {
            if (leaving.contains(broker) || !oneIn(4)) {
                register(broker);
            }
            if (!oneIn(5)) {
                print("heartbeat " + broker, quorum.heartbeat(broker, false));
            }
        } else if (registration.inControlledShutdown()) {
            for (int other : brokers) {
                if (quorum.cluster.isActive(other) && !oneIn(8)) {
                    print("heartbeat " + other, quorum.heartbeat(other, false));
                }
            }
            shutDown(broker);
        }
    }

    private void shutDown(int broker) {
        leaving.add(broker);
        print("shutdown " + broker, quorum.heartbeat(broker, true));
    }

    private void register(int broker) {
        String how = pick(List.of("clean", "unclean"));
        leaving.remove(broker);
        print("register " + broker + " " + how, quorum.register(broker, how));
        if (oneIn(12)) {
            print("register " + broker + " again", quorum.register(broker, "again"));
        }
    }

    private void alter() {
        var tp = pick(quorum.partitions);
        var now = quorum.partition(tp);
        if (now.leader < 0) {
            return;
        }
        var isr = Replicas.toList(now.isr);
        Integer replica = pick(oneIn(20) ? brokers : Replicas.toList(now.replicas));
        if (!isr.contains(replica)) {
            isr.add(replica);
            if (!quorum.cluster.isActive(replica) && !oneIn(5)) {
                return;
            }
        } else if (replica != now.leader && oneIn(2) || oneIn(30) && isr.size() > 1) {
            isr.remove(replica);
        } else if (now.leaderRecoveryState == LeaderRecoveryState.RECOVERED) {
            return;
        }
        String stale = oneIn(15) ? pick(List.of("leader-epoch", "partition-epoch", "broker-epoch", "replica-epoch")) : "";
        print("isr " + tp + " " + list(isr) + (stale.isEmpty() ? "" : " stale-" + stale), quorum.alter(tp, isr, stale));
    }

    private void reassign() {
        var tp = pick(quorum.partitions);
        var now = quorum.partition(tp);
        if (oneIn(PartitionReassignmentReplicas.isReassignmentInProgress(now) ? 3 : 40)) {
            print("cancel " + tp, quorum.reassign(tp, null));
            return;
        }
        var target = some(1 + random.nextInt(Math.min(4, brokers.size())));
        print("reassign " + tp + " " + list(target), quorum.reassign(tp, target));
    }

    private void elect() {
        var tp = pick(quorum.partitions);
        switch (random.nextInt(4)) {
            case 0 -> print("elect " + tp + " preferred", quorum.elect(tp, ElectionType.PREFERRED));
            case 1 -> print("elect " + tp + " unclean", quorum.elect(tp, ElectionType.UNCLEAN));
            case 2 -> print("timer preferred", quorum.balanceLeaders());
            default -> print("timer unclean", quorum.electUncleanLeaders());
        }
    }

    private void configure() {
        String topic = pick(quorum.partitions).topic();
        String scope = pick(List.of(topic, topic, topic, "cluster", "cluster", "" + pick(brokers)));
        var resource = scope.equals(topic) ? new ConfigResource(ConfigResource.Type.TOPIC, topic)
            : new ConfigResource(ConfigResource.Type.BROKER, scope.equals("cluster") ? "" : scope);
        String key = pick(List.of(MIN_ISR, UNCLEAN));
        String value = key.equals(MIN_ISR) ? "" + (1 + random.nextInt(4)) : "" + !oneIn(4);
        if (configured.contains(scope + key) && oneIn(3)) {
            value = null;
        }
        String result = quorum.configure(resource, key, value);
        if (result.equals("NONE") && value == null) {
            configured.remove(scope + key);
        } else if (result.equals("NONE")) {
            configured.add(scope + key);
        }
        print("config " + scope + " " + key + " " + (value == null ? "deleted" : value), result);
    }

    /** Prints a step, its error if any, and the brokers and partitions that it changed. */
    private void print(String step, String error) {
        out.append(step);
        if (!error.equals("NONE")) {
            out.append(" | ").append(error);
        }
        for (int broker : brokers) {
            var now = quorum.cluster.registration(broker);
            printChange("b" + broker, now.fenced() ? "fenced" : now.inControlledShutdown() ? "stopping" : "active");
        }
        for (var tp : quorum.partitions) {
            printChange(tp.toString(), describe(quorum.partition(tp)));
        }
        out.append('\n');
    }

    private void printChange(String name, String state) {
        if (!state.equals(printed.put(name, state))) {
            out.append(" | ").append(name).append(' ').append(state);
        }
    }

    private static String describe(PartitionRegistration p) {
        return "leader=" + p.leader + " epochs=" + p.leaderEpoch + "/" + p.partitionEpoch
            + field("replicas", p.replicas) + field("isr", p.isr) + field("elr", p.elr) + field("last", p.lastKnownElr)
            + field("adding", p.addingReplicas) + field("removing", p.removingReplicas)
            + (p.leaderRecoveryState == LeaderRecoveryState.RECOVERING ? " recovering" : "");
    }

    private static String field(String name, int[] ids) {
        return ids.length == 0 ? "" : " " + name + "=" + list(Replicas.toList(ids));
    }

    private static String list(List<Integer> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    private List<Integer> some(int count) {
        var all = new ArrayList<>(brokers);
        Collections.shuffle(all, random);
        return all.subList(0, count);
    }

    private <T> T pick(List<T> from) {
        return from.get(random.nextInt(from.size()));
    }

    private boolean oneIn(int n) {
        return random.nextInt(n) == 0;
    }
}
