package lockstep;

import static java.util.concurrent.TimeUnit.SECONDS;
import static lockstep.Threads.eventually;
import static lockstep.Threads.unchecked;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.springframework.util.FileSystemUtils;

/** A server's process, with a folder and a port on loopback. It ends with the JVM at the latest. */
final class Server {
    final Path dir = unchecked(() -> Files.createTempDirectory("lockstep-java"));
    final int port = unchecked(Server::freePort);
    private volatile Process process;

    Server() {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            stop();
            FileSystemUtils.deleteRecursively(dir.toFile());
        }));
    }

    /** Runs a command to its end, such as the one that creates a database's files. */
    void prepare(String... command) {
        launch(command);
        assertEquals(0, process.onExit().join().exitValue(), this::output);
    }

    /** Starts the server, and waits until it has printed the given words. */
    void start(String ready, String... command) {
        launch(command);
        eventually(command[0] + " is ready", () -> {
            assertTrue(process.isAlive(), this::output);
            return output().contains(ready);
        });
    }

    void kill() {
        if (process == null) return;
        List<ProcessHandle> children = process.descendants().toList();
        process.destroyForcibly().onExit().join();
        children.forEach(ProcessHandle::destroyForcibly);
    }

    /** Asks before it kills, since a killed PostgreSQL leaves shared memory behind. */
    private void stop() {
        if (process == null) return;
        process.destroy();
        unchecked(() -> process.waitFor(5, SECONDS));
        kill();
    }

    private void launch(String... command) {
        process = unchecked(new ProcessBuilder(command).directory(dir.toFile())
            .redirectErrorStream(true).redirectOutput(dir.resolve("output").toFile())::start);
    }

    private String output() {
        return unchecked(() -> Files.readString(dir.resolve("output")));
    }

    private static int freePort() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
