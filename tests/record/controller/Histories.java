package org.apache.kafka.controller;

import java.util.*;
import java.util.stream.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.metadata.*;

/** Histories COUNT SEED prints random histories of Kafka's controller. README.md has the format. */
public final class Histories {
    private static final int STEPS = 40;
    private static final String MIN_ISR = "min.insync.replicas";
    private static final String UNCLEAN = "unclean.leader.election.enable";

    private final Random random;
    private final Quorum quorum;
    private final List<Integer> brokers;
    /** The configs that are set: kafka-configs deletes no others. */
    private final Set<String> configured = new HashSet<>();
    /** Brokers that have asked to shut down: only a new process sends an ordinary heartbeat again. */
    private final Set<Integer> leaving = new HashSet<>();
    /** The last offset of the metadata at the start, and after each step. */
    private final List<Long> offsets = new ArrayList<>();
    private final List<TopicPartition> deleted = new ArrayList<>();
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
            quorum.heartbeat(broker, false, quorum.offset, "");
            printed.put("b" + broker, "active");
        }
        offsets.add(quorum.offset);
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
        mix.addAll(Collections.nCopies(random.nextInt(4), this::changeTopics));
        mix.addAll(Collections.nCopies(random.nextInt(4), this::disturb));
        while (offsets.size() <= STEPS) {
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
        if (assignment.stream().allMatch(this::canPlace)) {
            String lists = assignment.stream().map(Histories::list).collect(Collectors.joining(" "));
            print("create " + topic + " " + lists, quorum.create(topic, assignment));
        }
    }

    private boolean canPlace(List<Integer> replicas) {
        return replicas.stream().allMatch(this::isRegistered) && replicas.stream().anyMatch(quorum.cluster::isActive);
    }

    private boolean isRegistered(int broker) {
        return quorum.cluster.registration(broker) != null;
    }

    private void changeTopics() {
        String topic = pick(List.of("t", "u"));
        var own = quorum.partitions.stream().filter(tp -> tp.topic().equals(topic)).toList();
        if (own.isEmpty()) {
            changeMissingTopic(topic);
        } else if (own.size() < quorum.partitions.size() && oneIn(2)) {
            deleted.addAll(own);
            configured.removeAll(List.of(topic + MIN_ISR, topic + UNCLEAN));
            own.forEach(tp -> printed.remove(tp.toString()));
            print("delete " + topic, quorum.delete(topic));
        } else if (own.size() < 3) {
            var tp = new TopicPartition(topic, own.size());
            var replicas = some(quorum.partition(own.get(0)).replicas.length);
            if (canPlace(replicas)) {
                print("add " + tp + " " + list(replicas), quorum.addPartition(tp, replicas));
            }
        }
    }

    /** Creates a topic, or sends a late request about its deleted predecessor. */
    private void changeMissingTopic(String topic) {
        var tp = new TopicPartition(topic, 0);
        var broker = some(1);
        switch (deleted.contains(tp) ? random.nextInt(5) : -1) {
            case 0 -> print("isr " + tp + " " + list(broker), quorum.alter(tp, broker, ""));
            case 1 -> print("reassign " + tp + " " + list(broker), quorum.reassign(tp, broker));
            case 2 -> print("elect " + tp + " preferred", quorum.elect(tp, ElectionType.PREFERRED));
            default -> create(topic);
        }
    }

    /** Takes one of the steps that a healthy cluster seldom sees. */
    private void disturb() {
        int broker = pick(brokers);
        switch (random.nextInt(6)) {
            case 0, 1 -> print("failover", quorum.failOver());
            case 2 -> heartbeat(broker, "stale-epoch");
            case 3 -> register(broker, isRegistered(broker) && oneIn(3) ? "again" : "unclean", true);
            case 4 -> expire(some(2));
            default -> {
                if (isRegistered(broker)) {
                    print("unregister " + broker, quorum.unregister(broker));
                }
            }
        }
    }

    private void fail() {
        int leader = quorum.partition(pick(quorum.partitions)).leader;
        int broker = leader > 0 && oneIn(3) ? leader : pick(brokers);
        if (!quorum.cluster.isUnfenced(broker)) {
            return;
        }
        switch (random.nextInt(12)) {
            case 0 -> restart(broker);
            case 1, 2, 3, 4 -> shutDown(broker);
            default -> expire(List.of(broker));
        }
    }

    private void expire(List<Integer> silent) {
        if (silent.stream().allMatch(quorum.cluster::isUnfenced)) {
            print("expire " + list(quorum.expire(silent)), "NONE");
        }
    }

    private void recover() {
        int broker = pick(brokers);
        if (quorum.cluster.isUnfenced(broker)) {
            continueShutdown(broker);
        } else if (leaving.contains(broker) && oneIn(4)) {
            heartbeat(broker, "");
        } else {
            if (leaving.contains(broker) || !oneIn(4)) {
                restart(broker);
            }
            if (!oneIn(5)) {
                heartbeat(broker, !quorum.cluster.isUnfenced(broker) && oneIn(10) ? "want-fence" : "");
            }
        }
    }

    private void continueShutdown(int broker) {
        if (!leaving.contains(broker)) {
            return;
        }
        for (int other : brokers) {
            if (quorum.cluster.isActive(other) && !oneIn(8)) {
                heartbeat(other, "");
            }
        }
        heartbeat(broker, "");
    }

    private void shutDown(int broker) {
        leaving.add(broker);
        heartbeat(broker, "");
    }

    /** Sends a heartbeat. Some come from a broker that lacks the records of the last few steps. */
    private void heartbeat(int broker, String flag) {
        int behind = oneIn(6) ? Math.min(1 + random.nextInt(4), offsets.size() - 1) : 0;
        boolean wantShutDown = leaving.contains(broker);
        String step = (wantShutDown ? "shutdown " : "heartbeat ") + broker + (behind > 0 ? " behind=" + behind : "") + " " + flag;
        print(step.strip(), quorum.heartbeat(broker, wantShutDown, offsets.get(offsets.size() - 1 - behind), flag));
    }

    private void restart(int broker) {
        register(broker, pick(List.of("clean", "clean", "unclean", "unclean", "old")), oneIn(5));
        if (oneIn(12)) {
            register(broker, "again", true);
        }
    }

    /** Registers a broker. Unless that is early, a session timeout passes first. */
    private void register(int broker, String how, boolean early) {
        if (!early) {
            quorum.silence(List.of(broker));
        }
        String result = quorum.register(broker, how);
        if (result.startsWith("epoch=end")) {
            leaving.remove(broker);
        }
        print("register " + broker + " " + how + (early ? " early" : ""), result);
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
        String flag = "";
        if (oneIn(15)) {
            flag = "stale-" + pick(List.of("leader-epoch", "partition-epoch", "broker-epoch", "replica-epoch"));
        } else if (oneIn(now.leaderRecoveryState == LeaderRecoveryState.RECOVERING ? 3 : 20)) {
            flag = "recovering";
        }
        print(("isr " + tp + " " + list(isr) + " " + flag).strip(), quorum.alter(tp, isr, flag));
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

    /** Prints a step, its error or reply if any, and the brokers and partitions that it changed. */
    private void print(String step, String result) {
        offsets.add(quorum.offset);
        out.append(step);
        if (!result.equals("NONE")) {
            out.append(" | ").append(result);
        }
        for (int broker : brokers) {
            var now = quorum.cluster.registration(broker);
            printChange("b" + broker,
                now == null ? "unregistered" : now.fenced() ? "fenced" : now.inControlledShutdown() ? "stopping" : "active");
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
