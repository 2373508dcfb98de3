import java.util.*;
import java.util.stream.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.*;
import org.apache.kafka.common.*;

/** Assignments COUNT SEED prints random rebalances by Kafka's assignors. README.md has the format. */
public final class Assignments {
    private static final int CHANGES = 3;
    private static final Node BROKER = new Node(1, "localhost", 9092);

    private record Member(String name, String instance, String topic, List<TopicPartition> owned) { }

    private final Random random;
    private final ConsumerPartitionAssignor assignor;
    private final Map<String, Integer> topics = new TreeMap<>();
    /** By member ID. The sticky assignor breaks ties in the order of such a map, so it is printed in that order. */
    private Map<String, Member> members = new HashMap<>();
    private final List<String> names = new ArrayList<>(List.of("a", "b", "c", "c1", "c10", "c2", "d", "e", "f", "g", "h"));

    public static void main(String[] args) {
        long first = Long.parseLong(args[1]);
        for (long seed = first; seed < first + Long.parseLong(args[0]); seed++) {
            System.out.println("group " + seed);
            new Assignments(seed).play();
            System.out.println();
        }
    }

    private Assignments(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
        assignor = seed % 4 == 0 ? new RangeAssignor() : new CooperativeStickyAssignor();
        Collections.shuffle(names, random);
        for (String topic : random.nextInt(4) == 0 ? List.of("t", "u") : List.of("t")) {
            topics.put(topic, 1 + random.nextInt(12));
        }
    }

    private void play() {
        for (int n = random.nextInt(4); n >= 0; n--) {
            join();
        }
        rebalance();
        for (int i = 0; i < CHANGES; i++) {
            for (int n = random.nextInt(2); n >= 0; n--) {
                change();
            }
            // The partitions that cooperative members revoked are assigned by a second rebalance.
            if (rebalance() && random.nextInt(4) > 0) {
                rebalance();
            }
        }
    }

    private void change() {
        int kind = random.nextInt(5);
        if (kind == 0) {
            topics.merge(pick(topics.keySet()), 1 + random.nextInt(4), Integer::sum);
        } else if (kind <= 2 && members.size() > 1) {
            members.remove(pick(members.keySet()));
        } else {
            join();
        }
    }

    private void join() {
        String name = names.remove(0);
        String instance = random.nextInt(4) == 0 ? (char) ('a' + random.nextInt(8)) + "x" + names.size() : null;
        String id = (instance == null ? name : instance) + "-" + new UUID(random.nextLong(), random.nextLong());
        members.put(id, new Member(name, instance, pick(topics.keySet()), new ArrayList<>()));
    }

    /** Prints one rebalance and reports whether it left partitions without an owner. */
    private boolean rebalance() {
        Map<String, Member> resized = new HashMap<>();
        members.forEach(resized::put);
        members = resized;
        Map<String, Subscription> subscriptions = new LinkedHashMap<>();
        members.forEach((id, member) -> {
            var subscription = new Subscription(List.of(member.topic), null, List.copyOf(member.owned), 1, Optional.empty());
            subscription.setGroupInstanceId(Optional.ofNullable(member.instance));
            subscriptions.put(id, subscription);
        });
        var partitions = new ArrayList<PartitionInfo>();
        var line = new StringBuilder(assignor.name());
        topics.forEach((topic, count) -> {
            line.append(' ').append(count);
            Node[] replicas = {BROKER};
            IntStream.range(0, count).forEach(i -> partitions.add(new PartitionInfo(topic, i, BROKER, replicas, replicas)));
        });
        var cluster = new Cluster("cluster", List.of(BROKER), partitions, Set.of(), Set.of());
        var result = assignor.assign(cluster, new GroupSubscription(subscriptions)).groupAssignment();
        boolean revoked = false;
        for (var entry : members.entrySet()) {
            Member member = entry.getValue();
            var assigned = result.get(entry.getKey()).partitions();
            line.append(" | %s%s %s %s > %s".formatted(member.name, member.instance == null ? "" : "/" + member.instance,
                member.topic, list(member.owned), list(assigned)));
            revoked |= !assigned.containsAll(member.owned);
            member.owned.clear();
            if (assignor.supportedProtocols().contains(RebalanceProtocol.COOPERATIVE)) {
                member.owned.addAll(assigned);
            }
        }
        System.out.println(line);
        return revoked;
    }

    private static String list(List<TopicPartition> partitions) {
        return partitions.isEmpty() ? "-"
            : partitions.stream().map(TopicPartition::partition).sorted().map(String::valueOf).collect(Collectors.joining(","));
    }

    private String pick(Set<String> from) {
        return List.copyOf(from).get(random.nextInt(from.size()));
    }
}
