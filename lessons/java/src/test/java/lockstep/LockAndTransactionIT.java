package lockstep;

import static lockstep.Threads.elsewhere;
import static lockstep.Threads.once;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.function.BiPredicate;
import lockstep.LockAndTransaction.Annotated;
import lockstep.LockAndTransaction.Cure;
import lockstep.LockAndTransaction.LockAspect;
import lockstep.LockAndTransaction.Mistake;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** why/03, behind Spring's proxies: the same like arrives again just before the first commits. */
class LockAndTransactionIT {
    @AutoClose final Redis redis = new Redis();
    @AutoClose final AnnotationConfigApplicationContext spring = new AnnotationConfigApplicationContext();
    final JdbcTemplate jdbc = Database.MYSQL.table("likes", "post BIGINT, person BIGINT", "");
    Runnable beforeCommit;

    @Test
    void mistakeStoresTheLikeTwice() {
        Mistake service = start(Mistake.class);
        beforeCommit = once(() -> elsewhere(() -> {
            service.like(1, 2);
            return null;
        }));
        service.like(1, 2);
        assertEquals(2, likes());
    }

    @Test
    void cureHoldsTheLockUntilTheCommit() {
        storesOneLike(start(Cure.class)::like);
    }

    @Test
    void annotationHoldsTheLockUntilTheCommit() {
        storesOneLike(start(Annotated.class)::like);
    }

    private void storesOneLike(BiPredicate<Long, Long> like) {
        beforeCommit = once(() -> {
            assertTrue(redis.has("like:1:2"));
            elsewhere(() -> assertThrows(BusyException.class, () -> like.test(1L, 2L)));
            assertTrue(elsewhere(() -> like.test(1L, 3L)), "another person has another key");
        });
        assertTrue(like.test(1L, 2L));
        assertFalse(like.test(1L, 2L));
        assertEquals(1, likes());
    }

    private int likes() {
        return jdbc.queryForObject("SELECT COUNT(*) FROM likes WHERE person = 2", Integer.class);
    }

    private boolean insertIfMissing(long post, long user) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                beforeCommit.run();
            }
        });
        return jdbc.queryForList("SELECT 1 FROM likes WHERE post = ? AND person = ?", post, user).isEmpty()
            && jdbc.update("INSERT INTO likes VALUES (?, ?)", post, user) == 1;
    }

    private <T> T start(Class<T> service) {
        var manager = new DataSourceTransactionManager(jdbc.getDataSource());
        spring.registerBean(PlatformTransactionManager.class, () -> manager);
        spring.registerBean(LockAndTransaction.class, () -> new LockAndTransaction(
            redis.client(), new TransactionTemplate(manager), this::insertIfMissing));
        spring.register(LockAndTransactionTest.Proxies.class, service, LockAspect.class);
        spring.refresh();
        return spring.getBean(service);
    }
}
