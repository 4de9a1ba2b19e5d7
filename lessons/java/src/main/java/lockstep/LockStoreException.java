package lockstep;

/** A request to the lock's store failed or got no answer. Unlike BusyException, it does not mean "held". */
final class LockStoreException extends RuntimeException {
    private static final long serialVersionUID = 1;

    LockStoreException(Throwable cause) {
        super(cause);
    }
}
