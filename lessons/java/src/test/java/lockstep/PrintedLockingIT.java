package lockstep;

import static lockstep.Threads.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** Runs the locking reads, named locks and settings that lessons and cards print, in two sessions. */
class PrintedLockingIT {
    private static final String MUG = "SELECT quantity FROM stock WHERE item = 1";
    private static final String CUP = "SELECT quantity FROM stock WHERE item = 2";

    final List<SingleConnectionDataSource> sessions = new ArrayList<>();
    JdbcTemplate a;
    JdbcTemplate b;

    @AfterEach
    void disconnect() {
        sessions.forEach(SingleConnectionDataSource::destroy);
    }

    @ParameterizedTest
    @EnumSource(names = {"MYSQL", "MARIADB", "POSTGRESQL"})
    void forUpdateBlocksLockingReadsButNotPlainOnes(Database db) {
        begin(db, "item INT PRIMARY KEY");
        number(a, MUG + " FOR UPDATE");
        assertEquals(5, number(b, MUG));
        assertEquals(5, number(b, CUP + " FOR UPDATE"));
        b.execute(db == Database.POSTGRESQL ? "SET LOCAL lock_timeout = 1000" : "SET innodb_lock_wait_timeout = 1");
        assertEquals(db == Database.POSTGRESQL ? "55P03" : "1205", errorOf(b, MUG + " FOR UPDATE"));
    }

    @ParameterizedTest
    @EnumSource(names = {"MYSQL", "MARIADB", "POSTGRESQL"})
    void nowaitFails(Database db) {
        begin(db, "item INT PRIMARY KEY");
        number(a, MUG + " FOR UPDATE");
        var codes = Map.of(Database.MYSQL, "3572", Database.MARIADB, "1205", Database.POSTGRESQL, "55P03");
        assertEquals(codes.get(db), errorOf(b, MUG + " " + Printed.inline("interview", "FOR UPDATE NOWAIT")));
    }

    @ParameterizedTest
    @EnumSource(names = {"MYSQL", "MARIADB", "POSTGRESQL"})
    void skipLockedGivesEachWorkerItsOwnRow(Database db) {
        db.table("coupons", "id INT PRIMARY KEY, code INT, taken_by VARCHAR(8)", "(1, 1, 'X'), (2, 2, ''), (3, 3, '')")
            .execute("CREATE INDEX free ON coupons (taken_by, id)");
        begin(db, "item INT");
        String sql = Printed.blocks("database/10").get(0);
        assertEquals(2, a.queryForMap(sql).get("id"));
        assertEquals(3, b.queryForMap(sql).get("id"));
    }

    @Test
    void innoDbLocksEveryRowWithoutAnIndex() {
        begin(Database.MYSQL, "item INT");
        number(a, MUG + " FOR UPDATE");
        assertEquals("3572", errorOf(b, CUP + " FOR UPDATE NOWAIT"));
    }

    @ParameterizedTest
    @EnumSource(names = {"MYSQL", "POSTGRESQL"})
    void forUpdateOnAMissingRowBlocksNobody(Database db) {
        begin(db, "item INT PRIMARY KEY");
        String sql = "SELECT quantity FROM stock WHERE item = 9 FOR UPDATE NOWAIT";
        assertEquals(List.of(), a.queryForList(sql));
        assertEquals(List.of(), b.queryForList(sql));
    }

    @Test
    void innoDbLockingReadEscapesTheSnapshot() {
        begin(Database.MYSQL, "item INT PRIMARY KEY");
        assertEquals(5, number(a, MUG));
        sellAMugAndCommit(b);
        assertEquals(5, number(a, MUG));
        assertEquals(4, number(a, MUG + " FOR UPDATE"));
    }

    @Test
    void postgreSqlAdvisoryLockTakesTheSnapshot() {
        begin(Database.POSTGRESQL, "item INT PRIMARY KEY");
        a.execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ");
        a.execute(Printed.inline("why/03", "SELECT pg_advisory_xact_lock(…)").replace("…", "1"));
        sellAMugAndCommit(b);
        assertEquals(5, number(a, MUG));
        assertEquals("40001", errorOf(a, MUG + " FOR UPDATE"));
    }

    @Test
    void postgreSqlLockTableTakesNoSnapshot() {
        begin(Database.POSTGRESQL, "item INT PRIMARY KEY");
        a.execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ");
        a.execute(Printed.inline("why/03", "LOCK TABLE") + " stock IN ACCESS SHARE MODE");
        sellAMugAndCommit(b);
        assertEquals(4, number(a, MUG));
    }

    @Test
    void postgreSqlNowStandsStillInATransaction() {
        begin(Database.POSTGRESQL, "item INT");
        String first = a.queryForObject("SELECT now()::text", String.class);
        eventually("the clock moves on", () ->
            a.queryForObject("SELECT clock_timestamp() > now() + interval '0.1s'", Boolean.class));
        assertEquals(first, a.queryForObject("SELECT now()::text", String.class));
    }

    @Test
    void postgreSqlCommitReleasesOnlyTheTransactionsAdvisoryLock() {
        begin(Database.POSTGRESQL, "item INT");
        a.execute("SELECT pg_advisory_lock(1), pg_advisory_xact_lock(2)");
        a.execute("COMMIT");
        assertFalse(b.queryForObject("SELECT pg_try_advisory_lock(1)", Boolean.class));
        assertTrue(b.queryForObject("SELECT pg_try_advisory_lock(2)", Boolean.class));
    }

    @Test
    void mySqlGetLockEndsWithTheSession() {
        begin(Database.MYSQL, "item INT");
        assertEquals(1, number(a, "SELECT GET_LOCK('job', 0)"));
        a.execute("COMMIT");
        assertEquals(0, number(b, "SELECT GET_LOCK('job', 0)"));
        sessions.get(0).destroy();
        assertEquals(1, number(b, "SELECT GET_LOCK('job', 30)"));
    }

    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "POSTGRESQL"})
    void idleTimeoutFreesTheRow(Database db) {
        begin(db, "item INT PRIMARY KEY");
        a.execute(db == Database.MARIADB
            ? "SET " + Printed.inline("database/04", "idle_transaction_timeout") + " = 1"
            : "SET " + Printed.inline("database/04", "idle_in_transaction_session_timeout") + " = 1000");
        number(a, MUG + " FOR UPDATE");
        assertEquals(5, number(b, MUG + " FOR UPDATE"));
    }

    @Test
    void defaultsAreAsPrinted() {
        assertEquals(50, number(Database.MYSQL.jdbc(), "SELECT @@innodb_lock_wait_timeout"));
        assertEquals(8 * 3600, number(Database.MYSQL.jdbc(), "SELECT @@global.wait_timeout"));
        assertEquals(0, number(Database.MARIADB.jdbc(), "SELECT @@idle_transaction_timeout"));
        assertEquals(0, number(Database.POSTGRESQL.jdbc(), "SHOW lock_timeout"));
        assertEquals(0, number(Database.POSTGRESQL.jdbc(), "SHOW idle_in_transaction_session_timeout"));
    }

    /** Creates a stock of five mugs and five cups, and begins a transaction in each session. */
    private void begin(Database db, String itemColumn) {
        db.table("stock", itemColumn + ", quantity INT", "(1, 5), (2, 5)");
        a = transaction(db);
        b = transaction(db);
    }

    private JdbcTemplate transaction(Database db) {
        var session = new SingleConnectionDataSource(db.url(), true);
        sessions.add(session);
        var jdbc = new JdbcTemplate(session);
        jdbc.execute("BEGIN");
        return jdbc;
    }

    private static void sellAMugAndCommit(JdbcTemplate jdbc) {
        jdbc.update("UPDATE stock SET quantity = 4 WHERE item = 1");
        jdbc.execute("COMMIT");
    }

    private static int number(JdbcTemplate jdbc, String query) {
        return jdbc.queryForObject(query, Integer.class);
    }

    /** Returns MySQL's or MariaDB's error number, or else PostgreSQL's SQLSTATE. */
    private static String errorOf(JdbcTemplate jdbc, String query) {
        var e = (SQLException) assertThrows(DataAccessException.class, () -> jdbc.execute(query)).getCause();
        return e.getErrorCode() != 0 ? "" + e.getErrorCode() : e.getSQLState();
    }
}
