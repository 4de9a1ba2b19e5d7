package lockstep;

import static lockstep.Threads.background;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;

/** Runs the statements that lessons and cards print. One that names no database runs on all four. */
class PrintedStatementsIT {
    private static final String LOCKS =
        "name VARCHAR(64) PRIMARY KEY, owner VARCHAR(64), token BIGINT, expires_ms BIGINT";

    @Test
    void everyBlockHasATest() throws Exception {
        assertEquals(Set.of("database/01", "database/02", "database/05", "database/10", "database/11",
            "fencing/02", "why/08"), Printed.pagesWithBlocks());
    }

    @ParameterizedTest
    @EnumSource
    void clockIsInMilliseconds(Database db) {
        long now = db.jdbc().queryForObject(withClock(db, "SELECT now"), Long.class);
        assertEquals(System.currentTimeMillis(), now, 5000);
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "SQLITE"})
    void upsertTakesOverOnlyAnExpiredRow(Database db) {
        JdbcTemplate jdbc = db.table("locks", LOCKS, "");
        String sql = withClock(db, Printed.blocks("database/01").get(0)).replace("$", ":p");
        Function<String, List<Integer>> take = owner -> new NamedParameterJdbcTemplate(jdbc)
            .queryForList(sql, Map.of("p1", "job", "p2", owner, "p3", 60_000), Integer.class);
        assertEquals(List.of(1), take.apply("A"));
        assertEquals(List.of(), take.apply("B"));
        jdbc.update("UPDATE locks SET expires_ms = 0");
        assertEquals(List.of(2), take.apply("B"));
    }

    @Test
    void mySqlUpsertInTheWrongOrderKeepsTheOldOwner() {
        JdbcTemplate jdbc = Database.MYSQL.table("locks", LOCKS, "('job', 'A', 1, 0)");
        assertEquals(2, jdbc.update(mySqlUpsert(), 60_000, "B"));
        assertEquals("A", jdbc.queryForObject("SELECT owner FROM locks", String.class));
    }

    @Test
    void mySqlUpsertWithTheOwnerFirstTakesOverOnce() {
        JdbcTemplate jdbc = Database.MYSQL.table("locks", LOCKS, "('job', 'A', 1, 0)");
        String sql = withClock(Database.MYSQL, "INSERT INTO locks VALUES ('job', '', 1, 0) ON DUPLICATE KEY UPDATE "
            + Printed.blocks("database/01").get(1).lines().toList().get(1) + ", "
            + Printed.inline("database/01", "expires_ms = IF(owner = ?, now + ?, expires_ms)"));
        jdbc.update(sql, "B", "B", 60_000);
        jdbc.update(sql, "C", "C", 60_000);
        assertEquals("B", jdbc.queryForObject("SELECT owner FROM locks", String.class));
    }

    @Test
    void connectorJCountsARefusedUpsertLikeAnInsert() {
        JdbcTemplate jdbc = Database.MYSQL.table("locks", LOCKS, "");
        assertEquals(1, jdbc.update(mySqlUpsert(), 60_000, "B"));
        assertEquals(1, jdbc.update(mySqlUpsert(), 60_000, "C"));
        assertEquals(0, Database.countingChangedRows().update(mySqlUpsert(), 60_000, "C"));
    }

    @ParameterizedTest
    @EnumSource
    void cleanUpDeletesOnlyIdleRows(Database db) {
        JdbcTemplate jdbc = db.table("locks", LOCKS,
            withClock(db, "('idle', 'A', 1, now - 90000), ('just expired', 'B', 1, now - 1000)"));
        jdbc.update(withClock(db, Printed.blocks("database/02").get(0)).replace("…", "token <= 1"));
        assertEquals(List.of("just expired"), jdbc.queryForList("SELECT name FROM locks", String.class));
    }

    @ParameterizedTest
    @EnumSource
    void conditionalUpdateCannotOversell(Database db) throws Exception {
        String sell = Printed.blocks("database/05").get(0);
        Printed.inline("guide", sell);
        for (String sql : List.of(sell,
                Printed.inline("database/09", "UPDATE … SET quantity = quantity - 1 WHERE item = ? AND quantity >= 1"),
                Printed.inline("why/01", "UPDATE … SET stock = stock - 1 WHERE id = ? AND stock > 0"))) {
            JdbcTemplate jdbc = db.table("stock", "id INT, item INT, stock INT, quantity INT", "(1, 1, 2, 2)");
            Callable<Integer> buy = () -> jdbc.update(sql.replace("…", "stock"), 1);
            int sold = 0;
            for (var sale : Stream.generate(() -> background(buy)).limit(5).toList()) sold += sale.get();
            assertEquals(2, sold, sql);
        }
    }

    @ParameterizedTest
    @EnumSource
    void versionLetsOnlyTheFirstWriterWin(Database db) {
        JdbcTemplate jdbc = db.table("accounts", "id INT, balance INT, version INT", "(1, 100, 1)");
        String sql = Printed.blocks("database/11").get(0);
        assertEquals(1, jdbc.update(sql, 120, 1, 1));
        assertEquals(0, jdbc.update(sql, 110, 1, 1));
        assertEquals(1, jdbc.update(sql, 130, 1, 2));
    }

    @ParameterizedTest
    @EnumSource
    void tokenRejectsOnlyOlderHolders(Database db) {
        for (String sql : List.of(Printed.blocks("fencing/02").get(0),
                "UPDATE reports " + Printed.inline("fencing/01", "SET value = ?, token = ? WHERE id = ? AND token <= ?"),
                Printed.inline("interview", "UPDATE t SET value = ?, token = ? WHERE id = ? AND token <= ?"))) {
            JdbcTemplate jdbc = db.table(sql.split(" ")[1], "id INT, name INT, value INT, token INT", "(1, 1, 0, 0)");
            assertEquals(1, jdbc.update(sql, 120, 34, 1, 34));
            assertEquals(0, jdbc.update(sql, 80, 33, 1, 33));
            assertEquals(1, jdbc.update(sql, 120, 34, 1, 34), "these drivers count found rows");
            if (db == Database.MYSQL) assertEquals(0, Database.countingChangedRows().update(sql, 120, 34, 1, 34));
        }
    }

    @ParameterizedTest
    @EnumSource
    void seatIsSoldOnceAndOnlyTheLateOrderIsRefunded(Database db) {
        bookSeat(db, db.jdbc(), 1);
    }

    @Test
    void repeatedCallbackIsNotRefundedWhereChangedRowsCount() {
        bookSeat(Database.MYSQL, Database.countingChangedRows(), 0);
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "SQLITE"})
    void secondDefencesChangeNoRow(Database db) {
        JdbcTemplate jdbc = db.table("likes", "post INT, person INT, times INT, UNIQUE (post, person)", "(1, 2, 0)");
        String insert = "INTO likes VALUES (1, 2, 0)";
        assertThrows(DataAccessException.class, () -> jdbc.update("INSERT " + insert));
        assertEquals(0, jdbc.update(Printed.inline("why/04", "INSERT … ON CONFLICT DO NOTHING").replace("…", insert)));
        String count = "UPDATE likes " + Printed.inline("why/04", "SET times = times + 1 WHERE … AND times = 0")
            .replace("…", "post = 1");
        assertEquals(1, jdbc.update(count));
        assertEquals(0, jdbc.update(count));
        assertEquals(1, jdbc.update(Printed.inline("why/04", "INSERT … ON CONFLICT (…) DO UPDATE")
            .replace("(…)", "(post, person)").replace("…", insert) + " SET times = 2"));
    }

    private static void bookSeat(Database db, JdbcTemplate jdbc, int rowsOfARepeatedSale) {
        db.table("seats", "name VARCHAR(8), holder VARCHAR(8), until_ms BIGINT, sold BOOLEAN", "('7A', '', 0, false)");
        List<String> sql = Printed.blocks("why/08");
        String hold = withClock(db, sql.get(0)), sell = sql.get(1), check = sql.get(2);
        var named = new NamedParameterJdbcTemplate(jdbc);
        Map<String, String> a = Map.of("seat", "7A", "order", "A"), b = Map.of("seat", "7A", "order", "B");
        assertEquals(1, named.update(hold, a));
        assertEquals(0, named.update(hold, b));
        jdbc.update("UPDATE seats SET until_ms = 0");
        assertEquals(1, named.update(hold, b));
        assertEquals(1, named.update(sell, b));
        assertEquals(rowsOfARepeatedSale, named.update(sell, b));
        assertEquals(1, named.queryForList(check, b).size());
        assertEquals(0, named.update(sell, a));
        assertEquals(0, named.queryForList(check, a).size());
        jdbc.update("UPDATE seats SET until_ms = 0");
        assertEquals(0, named.update(hold, a));
    }

    private static String mySqlUpsert() {
        return withClock(Database.MYSQL, "INSERT INTO locks VALUES ('job', 'B', 1, now + 60000) "
            + "ON DUPLICATE KEY UPDATE " + Printed.blocks("database/01").get(1));
    }

    /** Replaces the lessons' now and now_ms() by the clock that database/03 recommends. */
    private static String withClock(Database db, String sql) {
        String clock = switch (db) {
            case SQLITE -> "CAST(" + Printed.inline("database/03", "unixepoch('subsec')") + " * 1000 AS INTEGER)";
            case POSTGRESQL -> "CAST(EXTRACT(EPOCH FROM " + Printed.inline("database/03", "clock_timestamp()")
                + ") * 1000 AS BIGINT)";
            case MYSQL, MARIADB -> "(TIMESTAMPDIFF(MICROSECOND, '1970-01-01', "
                + Printed.inline("database/03", "UTC_TIMESTAMP(6)") + ") DIV 1000)";
        };
        return sql.replaceAll("\\bnow(_ms\\(\\)|\\b)", clock);
    }
}
