import java.nio.file.*;
import java.util.*;
import java.util.stream.*;

/**
 * Writes seeded histories of consumer groups: Generator COUNT FIRST_SEED DIRECTORY. The group
 * "billing" lives through a whole history, and changes before, between and after two episodes.
 */
public class Generator {
  final int seed;
  final Draft d;
  final Draft.Protocol protocol;
  final String commits;
  final String settings;
  final List<String> members = new ArrayList<>();
  int partitions;
  int joined;

  Generator(int seed) {
    this.seed = seed;
    d = new Draft(seed);
    commits = d.oneOf(Draft.TIMER, Draft.AFTER, Draft.RARELY);
    protocol = commits.equals(Draft.RARELY) ? d.protocol().withDefaultSession() : d.protocol();
    partitions = d.oneOf(2, 3);
    settings = String.join(" ", protocol.toString(), commits, d.reset(),
        protocol.isClassic() ? "metadata.max.age.ms=5000" : "");
  }

  public static void main(String[] args) throws Exception {
    int first = Integer.parseInt(args[1]);
    for (int seed = first; seed < first + Integer.parseInt(args[0]); seed++) {
      Files.write(Path.of(args[2], "%03d.history".formatted(seed)), new Generator(seed).draw());
    }
  }

  /** Consecutive seeds begin with each kind of episode in each protocol. */
  List<String> draw() {
    d.topic("orders", Stream.generate(d::anywhere).limit(partitions).toArray(String[]::new));
    d.add("producer shop linger.ms=200"); // so that the records of a line are one batch
    join();
    d.pass(5); // the cluster is still cold
    var first = Episode.ALL.get(seed % Episode.ALL.size());
    var second = d.oneOf(Episode.ROUGH.contains(first) ? Episode.CALM : Episode.ALL);
    change();
    first.accept(new Episode(d, 1, d.protocol(Draft.PROTOCOLS.get(seed % Draft.PROTOCOLS.size()))));
    change();
    second.accept(new Episode(d, 2, d.protocol()));
    change();
    d.rest();
    d.add("wait", Draft.COMMIT + "s");
    d.lines.addFirst(String.join(" ", "cluster brokers=3 offsets.topic.num.partitions=1",
        "transaction.state.log.num.partitions=1 auto.leader.rebalance.enable=false",
        String.join(" ", d.clusterSettings)).strip());
    return d.lines;
  }

  /**
   * Only the range assignor gives a known partition to a known member. With the others, a change
   * must not depend on who has uncommitted records.
   */
  void change() {
    d.rest();
    boolean isAlone = members.size() == 1;
    boolean isSafe = isAlone || !commits.equals(Draft.RARELY);
    Runnable resize = isAlone ? this::join : this::close;
    var changes = new ArrayList<>(List.of(resize, resize));
    if (isSafe || protocol.isClassic()) {
      changes.addAll(List.of(this::restart, this::grow));
    }
    if (isSafe || protocol.name().equals("eager")) {
      changes.add(this::crash);
    }
    d.add("# billing changes");
    produce();
    d.pass(3);
    d.oneOf(changes).run();
    produce();
    d.restsIn(3);
  }

  void produce() {
    IntStream.range(0, partitions).forEach(partition -> d.produce("orders", partition, 1));
  }

  void join() {
    members.add("billing" + ++joined);
    d.add("consumer", members.getLast(), "orders group=billing", settings);
    d.pass(members.size() == 1 ? Draft.JOIN : protocol.rebalance());
  }

  void close() {
    String member = d.oneOf(members);
    members.remove(member);
    d.add("close", member);
    d.pass(protocol.rebalance());
  }

  void restart() {
    d.add("restart", d.oneOf(members));
    d.pass(protocol.rebalance());
  }

  void grow() {
    d.add("alter orders partitions=" + ++partitions);
    d.pass(5 + protocol.rebalance());
  }

  void crash() {
    if (commits.equals(Draft.TIMER)) {
      d.pass(Draft.COMMIT - 3);
    }
    String member = d.oneOf(members);
    d.add("crash", member);
    if (members.size() == 1) {
      produce();
      d.add("restart", member);
    } else {
      members.remove(member);
    }
    d.pass(protocol.takeover());
  }
}
