package lockstep;

/** A table of prices that accepts every write. */
interface Prices {
    record Price(long cents, long version) {}

    Price read(long id);

    void save(long id, long cents);
}
