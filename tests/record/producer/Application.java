package org.apache.kafka.clients.producer;

import java.lang.reflect.Proxy;
import java.util.concurrent.*;
import java.util.concurrent.locks.*;
import java.util.function.*;

/** The application's thread. It runs only while the Sender thread waits for it, and blocks on the history's clock. */
final class Application {
    private final LongSupplier clock;
    private final Thread thread = new Thread(this::serve);
    private final Semaphore parked = new Semaphore(0);
    private Object monitor;
    private BooleanSupplier mayResume;
    private boolean resumed;
    private Runnable call;

    Application(LongSupplier clock) {
        this.clock = clock;
        thread.setDaemon(true);
        thread.start();
        parked.acquireUninterruptibly();
    }

    boolean blocked() {
        return call != null;
    }

    void start(Runnable next) {
        call = next;
        resume();
    }

    /** Runs the thread until it blocks again, if its wait is over. Returns whether it ran. */
    boolean resume() {
        if (!mayResume.getAsBoolean()) {
            return false;
        }
        Object waitingOn = monitor;
        synchronized (waitingOn) {
            resumed = true;
            waitingOn.notifyAll();
        }
        parked.acquireUninterruptibly();
        return true;
    }

    void stop() throws InterruptedException {
        thread.interrupt();
        thread.join();
    }

    private void serve() {
        try {
            while (true) {
                await(this, this::blocked, Long.MAX_VALUE);
                call.run();
                call = null;
            }
        } catch (Ended e) {
            // The history is over.
        }
    }

    /** Blocks until the condition holds or the deadline comes, and returns the condition. */
    boolean await(Object lock, BooleanSupplier condition, long deadline) {
        synchronized (lock) {
            monitor = lock;
            mayResume = () -> condition.getAsBoolean() || clock.getAsLong() >= deadline;
            if (!mayResume.getAsBoolean()) {
                resumed = false;
                parked.release();
                try {
                    while (!resumed) {
                        lock.wait();
                    }
                } catch (InterruptedException e) {
                    throw new Ended();
                }
            }
            return condition.getAsBoolean();
        }
    }

    /** A latch for the result of a transactional call. */
    final class Latch extends CountDownLatch {
        Latch(long count) {
            super((int) count);
        }

        @Override
        public boolean await(long timeout, TimeUnit unit) {
            return Application.this.await(this, () -> getCount() == 0, clock.getAsLong() + unit.toMillis(timeout));
        }
    }

    /** A lock for the buffer pool, which uses only signal and await(timeout, unit) of a condition. */
    final class PoolLock extends ReentrantLock {
        private boolean signalled;

        @Override
        public Condition newCondition() {
            return (Condition) Proxy.newProxyInstance(null, new Class<?>[] {Condition.class}, (self, method, args) ->
                switch (method.getName()) {
                    case "signal" -> signalled = true;
                    case "equals" -> self == args[0];
                    case "await" -> awaitSignal(((TimeUnit) args[1]).toMillis((long) args[0]));
                    default -> throw new AssertionError(method);
                });
        }

        private boolean awaitSignal(long millis) {
            signalled = false;
            unlock();
            try {
                return await(this, () -> signalled, clock.getAsLong() + millis);
            } finally {
                lock();
            }
        }
    }

    /** Unwinds a thread at the end of a history. Kafka catches exceptions, but not errors. */
    static final class Ended extends Error {}
}
