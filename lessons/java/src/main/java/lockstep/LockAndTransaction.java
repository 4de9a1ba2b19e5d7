package lockstep;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import lockstep.LockAndTransaction.Annotated.Locked;
import org.aspectj.lang.ProceedingJoinPoint;
import org.aspectj.lang.annotation.Around;
import org.aspectj.lang.annotation.Aspect;
import org.aspectj.lang.reflect.MethodSignature;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.springframework.context.expression.MethodBasedEvaluationContext;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.annotation.Order;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

class LockAndTransaction {
    interface Likes {
        /** Looks for the like, inserts it if there is none, and reports whether it did. */
        boolean insertIfMissing(long post, long user);
    }

    private final RedissonClient redisson;
    private final Locks locks;
    private final TransactionTemplate transactionTemplate;
    private final Likes likes;

    LockAndTransaction(RedissonClient redisson, TransactionTemplate template, Likes likes) {
        this.redisson = redisson;
        this.locks = new Locks(redisson);
        this.transactionTemplate = template;
        this.likes = likes;
    }

    class Mistake {
        // @start region="why/03 mistake"
        @Transactional
        public void like(long post, long user) {
            String key = "like:" + post + ":" + user;
            RLock lock = redisson.getLock(key);
            lock.lock();
            try {
                likes.insertIfMissing(post, user);
            } finally {
                lock.unlock();
            }
        } // COMMIT comes here, after the unlock.
        // @end
    }

    class Cure {
        // @start region="why/03 cure"
        public boolean like(long post, long user) {
            String key = "like:" + post + ":" + user;
            return locks.withLock(key, () -> {
                // BEGIN and COMMIT, both inside the lock
                return transactionTemplate.execute(
                    tx -> likes.insertIfMissing(post, user));
            });
        }
        // @end
    }

    class Annotated {
        // @start region="why/03 annotation"
        @Target(ElementType.METHOD)
        @Retention(RetentionPolicy.RUNTIME)
        @interface Locked {
            String value(); // the key, as a SpEL expression
        }

        @Locked("'like:' + #post + ':' + #user")
        @Transactional
        public boolean like(long post, long user) {
            return likes.insertIfMissing(post, user);
        }
        // @end
    }

    // @start region="why/03 aspect"
    @Aspect @Component @Order(0)
    class LockAspect {
        @Around("@annotation(locked)")
        Object around(ProceedingJoinPoint pjp, Locked locked)
                throws Throwable {
            var sig = (MethodSignature) pjp.getSignature();
            var args = new MethodBasedEvaluationContext(
                null, sig.getMethod(), pjp.getArgs(),
                new DefaultParameterNameDiscoverer());
            String key = new SpelExpressionParser()
                .parseExpression(locked.value())
                .getValue(args, String.class);
            return locks.withLock(key, () -> pjp.proceed());
        }
    }
    // @end
}
