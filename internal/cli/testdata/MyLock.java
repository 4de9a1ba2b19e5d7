import java.io.IOException;
import java.io.PrintStream;
import java.net.Socket;
import java.util.Scanner;

/** A lock on Redis without a library, for the driver in docs/drivers.md. It makes one attempt. */
class MyLock {
  final Socket socket;
  final Scanner replies;
  final long ttlMs;
  String key;

  MyLock(int port, long ttlMs) throws IOException {
    this.socket = new Socket("127.0.0.1", port);
    this.replies = new Scanner(socket.getInputStream());
    this.ttlMs = ttlMs;
  }

  boolean acquire(String name, long waitMs) throws IOException {
    key = name;
    System.out.println("a log line on standard output, as Logback writes them");
    return call("SET", key, "mine", "NX", "PX", Long.toString(ttlMs)).equals("+OK");
  }

  void release() throws IOException {
    call("DEL", key);
  }

  void close() throws IOException {
    socket.close();
  }

  String call(String... words) throws IOException {
    StringBuilder request = new StringBuilder("*" + words.length + "\r\n");
    for (String word : words) {
      request.append("$" + word.length() + "\r\n" + word + "\r\n");
    }
    new PrintStream(socket.getOutputStream(), true).print(request);
    return replies.nextLine();
  }
}
