package lockstep;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import org.junit.jupiter.api.Test;
import org.redisson.api.RFencedLock;
import org.redisson.api.RedissonClient;
import org.slf4j.helpers.NOPLogger;

class LongPauseTest {
    @Test
    void failedUnlockDoesNotHideTheRejectedWrite() {
        RFencedLock expired = fake(RFencedLock.class, (self, method, args) -> {
            if (method.getName().equals("unlock")) {
                throw new IllegalMonitorStateException();
            }
            return 33L;
        });
        var service = new LongPause() {
            @Override
            long compute() {
                return 80;
            }

            @Override
            void save(long id, long cents, long token) {
                throw new LockLostException();
            }
        };
        service.redisson = fake(RedissonClient.class, (self, method, args) -> expired);
        service.log = NOPLogger.NOP_LOGGER;
        assertThrows(LockLostException.class, () -> service.cure(1));
    }

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(
            Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
