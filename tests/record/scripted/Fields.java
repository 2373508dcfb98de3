package scripted;

import java.lang.reflect.Field;
import java.util.*;
import java.util.concurrent.ConcurrentHashMap;

/** Reads and replaces private fields of Kafka's client. */
public final class Fields {
    private static final Map<List<?>, Field> FOUND = new ConcurrentHashMap<>();

    private Fields() {}

    @SuppressWarnings("unchecked")
    public static <T> T get(Object owner, String... path) {
        try {
            for (String name : path) {
                owner = find(owner, name).get(owner);
            }
            return (T) owner;
        } catch (IllegalAccessException e) {
            throw new AssertionError(e);
        }
    }

    public static void set(Object owner, String name, Object value) {
        try {
            find(owner, name).set(owner, value);
        } catch (IllegalAccessException e) {
            throw new AssertionError(e);
        }
    }

    private static Field find(Object owner, String name) {
        return FOUND.computeIfAbsent(List.of(owner.getClass(), name), key -> search(owner, name));
    }

    private static Field search(Object owner, String name) {
        for (Class<?> type = owner.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    field.setAccessible(true);
                    return field;
                }
            }
        }
        throw new AssertionError(owner.getClass() + " has no field " + name);
    }
}
