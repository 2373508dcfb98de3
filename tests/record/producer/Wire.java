package org.apache.kafka.clients.producer;

import java.io.*;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.*;
import java.util.function.Consumer;
import org.apache.kafka.common.network.*;
import org.apache.kafka.common.protocol.*;
import org.apache.kafka.common.requests.*;

/** A network without sockets. Connections and requests wait until the history decides their fate. */
final class Wire implements Selectable {
    record Request(RequestHeader header, AbstractRequest body) {}

    static final class Connection {
        final String id;
        final Deque<Request> requests = new ArrayDeque<>();
        boolean open;

        Connection(String id) {
            this.id = id;
        }

        int broker() {
            return Math.abs(Integer.parseInt(id));
        }

        /** b1 is broker 1, and a1 is its address in bootstrap.servers. */
        String name() {
            return (id.startsWith("-") ? "a" : "b") + broker();
        }
    }

    /** What one poll reports. */
    private static final class Events {
        final List<NetworkSend> sent = new ArrayList<>();
        final List<NetworkReceive> received = new ArrayList<>();
        final List<String> connected = new ArrayList<>();
        final Map<String, ChannelState> disconnected = new HashMap<>();
    }

    final Map<String, Connection> connections = new TreeMap<>();
    /** Runs on the application's thread, just before a call blocks. */
    Runnable onWakeup = () -> {};
    /** How long a real selector would have slept in the latest poll. */
    long idleMillis;
    private final Consumer<String> report;
    private Events next = new Events();
    private Events polled = new Events();

    Wire(Consumer<String> report) {
        this.report = report;
    }

    void accept(Connection connection) {
        connection.open = true;
        next.connected.add(connection.id);
    }

    void drop(Connection connection) {
        connections.remove(connection.id);
        next.disconnected.put(connection.id, connection.open ? ChannelState.READY : ChannelState.NOT_CONNECTED);
    }

    void answer(Connection connection, ApiMessage response) {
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
        if (connection != null) {
            idleMillis = 0; // a timeout ends the poll, after its sleep
            report.accept(connection.name() + " close");
        }
    }

    @Override
    public void send(NetworkSend send) {
        ByteBuffer bytes = Sink.bytesOf(send);
        bytes.getInt(); // the size
        RequestHeader header = RequestHeader.parse(bytes);
        AbstractRequest body = AbstractRequest.parseRequest(header.apiKey(), header.apiVersion(), new ByteBufferAccessor(bytes)).request;
        Connection connection = connections.get(send.destinationId());
        report.accept(connection.name() + " " + Brokers.describe(body));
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
