package scripted;

import java.io.*;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.*;
import java.util.function.*;
import org.apache.kafka.common.network.*;
import org.apache.kafka.common.protocol.*;
import org.apache.kafka.common.requests.*;

/** A network without sockets. Connections and requests wait until the history decides their fate. */
public final class Wire implements Selectable {
    public record Request(RequestHeader header, AbstractRequest body) {}

    public static final class Connection {
        public final String id;
        public final Deque<Request> requests = new ArrayDeque<>();
        public boolean open;

        Connection(String id) {
            this.id = id;
        }

        public int broker() {
            int node = Math.abs(Integer.parseInt(id));
            return Math.min(node, Integer.MAX_VALUE - node);
        }

        /** b1 is broker 1, a1 is its address in bootstrap.servers, and c1 is that broker as a group's coordinator. */
        public String name() {
            return (id.startsWith("-") ? "a" : id.equals(String.valueOf(broker())) ? "b" : "c") + broker();
        }
    }

    /** What one poll reports. */
    private static final class Events {
        final List<NetworkSend> sent = new ArrayList<>();
        final List<NetworkReceive> received = new ArrayList<>();
        final List<String> connected = new ArrayList<>();
        final Map<String, ChannelState> disconnected = new HashMap<>();
    }

    public final Map<String, Connection> connections = new TreeMap<>();
    /** Runs on the application's thread, just before a call blocks. */
    public Runnable onWakeup = () -> {};
    /** How long a real selector would have slept in the latest poll. */
    public long idleMillis;
    private final Consumer<String> report;
    private final BiFunction<Integer, AbstractRequest, String> describe;
    private Events next = new Events();
    private Events polled = new Events();

    /** describe gives the text of a request to a broker. */
    public Wire(Consumer<String> report, BiFunction<Integer, AbstractRequest, String> describe) {
        this.report = report;
        this.describe = describe;
    }

    public void accept(Connection connection) {
        connection.open = true;
        next.connected.add(connection.id);
    }

    public void drop(Connection connection) {
        connections.remove(connection.id);
        next.connected.remove(connection.id);
        next.disconnected.put(connection.id, connection.open ? ChannelState.READY : ChannelState.NOT_CONNECTED);
    }

    public void answer(Connection connection, ApiMessage response) {
        RequestHeader request = connection.requests.remove().header();
        ResponseHeader header = request.toResponseHeader();
        ByteBuffer bytes = RequestUtils.serialize(header.data(), header.headerVersion(), response, request.apiVersion());
        next.received.add(new NetworkReceive(connection.id, bytes));
    }

    @Override
    public void connect(String id, InetSocketAddress address, int sendBuffer, int receiveBuffer) {
        Connection connection = new Connection(id);
        connections.put(id, connection);
        report.accept(connection.name() + " connect");
    }

    @Override
    public void close(String id) {
        Connection connection = connections.remove(id);
        next.received.removeIf(response -> response.source().equals(id));
        next.connected.remove(id);
        boolean droppedUnseen = next.disconnected.remove(id) != null;
        if (connection != null || droppedUnseen) {
            idleMillis = 0; // a timeout ends the poll, after its sleep
            report.accept(new Connection(id).name() + " close");
        }
    }

    @Override
    public void send(NetworkSend send) {
        ByteBuffer bytes = Sink.bytesOf(send);
        bytes.getInt(); // the size
        RequestHeader header = RequestHeader.parse(bytes);
        AbstractRequest body = AbstractRequest.parseRequest(header.apiKey(), header.apiVersion(), new ByteBufferAccessor(bytes)).request;
        Connection connection = connections.getOrDefault(send.destinationId(), new Connection(send.destinationId()));
        report.accept(connection.name() + " " + describe.apply(connection.broker(), body));
        if (!(body instanceof ProduceRequest produce && produce.acks() == 0)) {
            connection.requests.add(new Request(header, body));
        }
        next.sent.add(send);
    }

    @Override
    public void poll(long timeout) {
        boolean idle = next.sent.isEmpty() && next.received.isEmpty() && next.connected.isEmpty() && next.disconnected.isEmpty();
        idleMillis = idle ? timeout : 0;
        polled = next;
        next = new Events();
    }

    /** A dropped connection looks ready until a poll has reported it. */
    @Override
    public boolean isChannelReady(String id) {
        return connections.containsKey(id) ? connections.get(id).open : next.disconnected.get(id) == ChannelState.READY;
    }

    @Override public void wakeup() { onWakeup.run(); }
    @Override public List<NetworkSend> completedSends() { return polled.sent; }
    @Override public Collection<NetworkReceive> completedReceives() { return polled.received; }
    @Override public Map<String, ChannelState> disconnected() { return polled.disconnected; }
    @Override public List<String> connected() { return polled.connected; }
    @Override public void close() {}
    @Override public void mute(String id) {}
    @Override public void unmute(String id) {}
    @Override public void muteAll() {}
    @Override public void unmuteAll() {}

    /** Collects the bytes of one request. */
    private record Sink(ByteBuffer bytes) implements TransferableChannel {
        static ByteBuffer bytesOf(Send send) {
            Sink sink = new Sink(ByteBuffer.allocate((int) send.size()));
            try {
                while (!send.completed()) {
                    send.writeTo(sink);
                }
            } catch (IOException e) {
                throw new AssertionError(e);
            }
            return sink.bytes.flip();
        }

        @Override
        public int write(ByteBuffer source) {
            int size = source.remaining();
            bytes.put(source);
            return size;
        }

        @Override
        public long write(ByteBuffer[] sources, int offset, int length) {
            return Arrays.stream(sources, offset, offset + length).mapToLong(this::write).sum();
        }

        @Override public long write(ByteBuffer[] sources) { return write(sources, 0, sources.length); }
        @Override public long transferFrom(FileChannel file, long position, long count) { throw new AssertionError(); }
        @Override public boolean hasPendingWrites() { return false; }
        @Override public boolean isOpen() { return true; }
        @Override public void close() {}
    }
}
