package org.apache.kafka.clients.consumer;

import static java.lang.constant.ConstantDescs.*;

import java.io.IOException;
import java.lang.classfile.*;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.invoke.MethodHandles;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.consumer.internals.*;
import scripted.Fields;

/**
 * Runs the code of Kafka's heartbeat thread on the caller's thread, from one wait to the next.
 * Its class is loaded with two changes: start() does nothing, and wait() ends the turn.
 */
public final class Heartbeats {
    private static BaseHeartbeatThread running;

    private Heartbeats() {}

    static void install() throws IOException, IllegalAccessException {
        ClassFile files = ClassFile.of();
        ClassModel thread = files.parse(AbstractCoordinator.class.getResourceAsStream("AbstractCoordinator$HeartbeatThread.class").readAllBytes());
        ClassTransform noWait = ClassTransform.transformingMethodBodies((code, element) -> {
            if (element instanceof InvokeInstruction call && call.name().equalsString("wait")) {
                code.invokestatic(Heartbeats.class.describeConstable().orElseThrow(), "await", call.typeSymbol().insertParameterTypes(0, CD_Object));
            } else {
                code.with(element);
            }
        });
        ClassTransform noStart = ClassTransform.endHandler(type -> type.withMethodBody("start", MTD_void, ClassFile.ACC_PUBLIC, CodeBuilder::return_));
        MethodHandles.privateLookupIn(AbstractCoordinator.class, MethodHandles.lookup()).defineClass(files.transformClass(thread, noWait.andThen(noStart)));
    }

    /** Returns whether the thread is still enabled. */
    static boolean turn(BaseHeartbeatThread thread) {
        running = thread;
        thread.run();
        running = null;
        Fields.<AtomicBoolean>get(thread, "closed").set(false);
        return thread.isEnabled();
    }

    static boolean isRunning() {
        return running != null;
    }

    public static void await(Object monitor) {
        Fields.<AtomicBoolean>get(running, "closed").set(true);
    }

    public static void await(Object monitor, long millis) {
        await(monitor);
    }
}
