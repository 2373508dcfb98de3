import java.io.*;
import java.net.*;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.*;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The links of one cluster. Each node advertises a relay on loopback, which knows a connection's
 * other end by the client ID of its requests. A cut link silently loses what is sent over it.
 */
final class Network {
  /** The client IDs of a broker's channels to the controller, its fetchers and other senders. */
  private static final Pattern BROKER =
      Pattern.compile("(?:|broker-|.*-client-)(\\d+)(?:|-fetcher-\\d+|-txn-marker-sender)");

  /** In a request, the client ID follows the API key, its version and the correlation ID. */
  private static final int CLIENT_ID_AT = 8;

  private final Map<String, ServerSocket> relays = new ConcurrentHashMap<>();
  private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
  private final Set<Set<String>> cuts = ConcurrentHashMap.newKeySet();
  private final Set<String> dead = ConcurrentHashMap.newKeySet();

  /** Passes the connections to a node's advertised port on to the port on which it listens. */
  void open(String node, int advertised, int listening) throws IOException {
    var relay = new ServerSocket(advertised, 0, InetAddress.getLoopbackAddress());
    relays.put(node, relay);
    Thread.startVirtualThread(() -> {
      while (!relay.isClosed()) {
        try {
          var connection = new Connection(node, relay.accept());
          Thread.startVirtualThread(() -> connection.passRequests(listening));
        } catch (IOException closed) {
          // The node is down, and its port refuses connections.
        }
      }
    });
  }

  void close(String node) throws IOException {
    relays.remove(node).close();
  }

  boolean isCut(String a, String b) {
    return cuts.contains(link(a, b));
  }

  void cut(String a, String b) {
    cuts.add(link(a, b));
  }

  /** A connection that has lost something is reset. */
  void heal(String a, String b) {
    cuts.remove(link(a, b));
    reset(c -> c.hasLost && link(c.from, c.to).equals(link(a, b)));
  }

  /**
   * To the brokers, this is the end of a client's process: its connections close, and nothing that
   * it sends while it is being disposed of arrives.
   */
  void crash(String client, Runnable dispose) {
    dead.add(client);
    reset(c -> c.from.equals(client) && !c.loses());
    dispose.run();
    dead.remove(client);
  }

  private void reset(Predicate<Connection> which) {
    connections.stream().filter(which).forEach(Connection::close);
  }

  private static Set<String> link(String a, String b) {
    return Set.copyOf(List.of(a, b));
  }

  private static String sender(byte[] request) {
    int length = Math.max(0, ByteBuffer.wrap(request).getShort(CLIENT_ID_AT));
    var id = new String(request, CLIENT_ID_AT + Short.BYTES, length, StandardCharsets.UTF_8);
    var broker = BROKER.matcher(id);
    return broker.matches() ? "b" + broker.group(1) : id;
  }

  /** The two sockets of a relayed connection. */
  private final class Connection {
    private final String to;
    private final Socket client;
    private final Socket server = new Socket(Proxy.NO_PROXY);
    private volatile String from = "";
    private volatile boolean hasLost;

    Connection(String to, Socket client) {
      this.to = to;
      this.client = client;
      connections.add(this);
    }

    void passRequests(int port) {
      try {
        client.setTcpNoDelay(true);
        server.setTcpNoDelay(true);
        server.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        Thread.startVirtualThread(this::passResponses);
        while (true) {
          byte[] request = read(client);
          from = sender(request);
          if (dead.contains(from)) {
            throw new EOFException();
          }
          pass(request, server);
        }
      } catch (IOException ended) {
        passEnd();
      }
    }

    void passResponses() {
      try {
        while (true) {
          pass(read(server), client);
        }
      } catch (IOException ended) {
        passEnd();
      }
    }

    private static byte[] read(Socket socket) throws IOException {
      var in = new DataInputStream(socket.getInputStream());
      byte[] message = new byte[in.readInt()];
      in.readFully(message);
      return message;
    }

    private void pass(byte[] message, Socket socket) throws IOException {
      if (!loses()) {
        socket.getOutputStream().write(ByteBuffer.allocate(Integer.BYTES + message.length)
            .putInt(message.length).put(message).array());
      }
    }

    /** The end of a connection does not cross a cut link either. */
    private void passEnd() {
      if (!loses()) {
        close();
      }
    }

    /** Once something is lost, so is all that follows it. */
    boolean loses() {
      if (isCut(from, to)) {
        hasLost = true;
      }
      return hasLost;
    }

    void close() {
      connections.remove(this);
      try (client; server) {
        // Both are closed even if one fails.
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
