package lockstep;

import static lockstep.Threads.unchecked;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Cuts SQL out of the lessons, and fails unless both languages print the same. */
final class Printed {
    private static final Path LESSONS = Path.of("..");
    private static final Pattern BLOCK = Pattern.compile("(?s)```sql\n(.*?)```");

    private Printed() {}

    /** Returns the statements of a page's SQL blocks, without comments. A page is named like "why/08". */
    static List<String> blocks(String page) {
        List<String> english = statements(text("en", page));
        assertEquals(english, statements(text("zh", page)));
        return english;
    }

    /** Returns sql, after checking that the page prints it inside a sentence. */
    static String inline(String page, String sql) {
        says(page, sql, sql);
        return sql;
    }

    /** Checks that a page still gives the advice that a test follows. */
    static void says(String page, String english, String chinese) {
        assertTrue(text("en", page).contains(english), () -> page + " lacks " + english);
        assertTrue(text("zh", page).contains(chinese), () -> page + " lacks " + chinese);
    }

    /** Returns the pages that have an SQL block. */
    static Set<String> pagesWithBlocks() throws IOException {
        var pages = new TreeSet<String>();
        for (Path file : files("en")) {
            if (BLOCK.matcher(Files.readString(file)).find()) {
                pages.add(pageOf(file));
            }
        }
        return pages;
    }

    private static List<String> statements(String text) {
        return BLOCK.matcher(text).results()
            .flatMap(block -> Stream.of(block.group(1).replaceAll("--.*", "").split(";")))
            .map(String::strip).filter(statement -> !statement.isEmpty()).toList();
    }

    private static String text(String lang, String page) {
        return unchecked(() -> Files.readString(files(lang).stream()
            .filter(file -> pageOf(file).equals(page))
            .findFirst().orElseThrow()));
    }

    /** Returns "why/08" for why/08-seat-hold/en.md, and "guide" for en/guide.md. */
    private static String pageOf(Path file) {
        return LESSONS.relativize(file).toString().replaceAll("^(en|zh)/|[-.].*", "");
    }

    private static List<Path> files(String lang) throws IOException {
        try (Stream<Path> all = Files.walk(LESSONS, 3)) {
            return all.filter(Files::isRegularFile)
                .filter(file -> file.endsWith(lang + ".md") || file.startsWith(LESSONS.resolve(lang))).toList();
        }
    }
}
