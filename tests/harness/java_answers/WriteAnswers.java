// Writes the tables of answers.h into the current directory. The script `regenerate` runs it.
import java.io.PrintStream;
import java.text.SimpleDateFormat;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Date;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.TimeZone;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.apache.hadoop.fs.GlobPattern;
import org.joda.time.DateTimeZone;
import org.joda.time.format.DateTimeFormat;

public class WriteAnswers {
  // Each row has a pattern and its texts.
  static final String[][] REGEXES = {
    {"(?i)é", "é", "É"}, {"(?iu)é", "É"}, {"(?i)k", "K", "\u212a"}, {"(?i)[^a-cé]+", "BÉé"}, {"(?iu)[\\Wé]", "k", "É"},
    {"a|[aA]", "A"}, {"(a(?i)b)c", "aBc", "aBC"}, {"(?i)\\p{Lower}\\p{Lu}", "Aé"}, {"a.b", "aéb", "a\rb", "a\u2028b", "a\fb"},
    {"(?s)a.b", "a\nb"}, {"^a|b$", "aabb", "cb\nc"}, {"\\s\\S", "\013a", " \013"}, {"\\h\\v", "\u00a0\r"}, {"[\\D]\\w", "éa", "aé"},
    {"[a[0-9]]+", "a1[]"}, {"[^a[b]]", "abc"}, {"[[:alpha:]]", ":", "b"}, {"[]a-]+", "]-a"}, {"[\\d-z]+", "1-zy"},
    {"\\p{Alpha}\\P{Punct}", "aé", "éa"}, {"\\p{IsGreek}\\pL", "αé", "aa"}, {"\\u00e9\\x41\\0101\\cA\\e", "éAA\001\033"},
    {"\\uD83D\\uDC18", "🐘"}, {"\\Q.$\\E+\\Q(", ".$$("}, {"(?x) a [b c] # note", "ac", "a "}, {"(?<n>a){2,3}?", "aaa"}, {"x*", "aéx", ""},
    {"(", "a"}, {"a)", "a"}, {"[a", "a"}, {"a{,2}", "a"}, {"*a", "a"}, {"(?P<n>a)", "a"}, {"\\y", "y"}, {"a\\K", "a"}, {"[b-a]", "a"}};
  static final String[][] REGEXES_BEYOND_RE2 = {
    {"\\b", "café au", "cafe\u0301 x", "a b"}, {"caf\\B", "café"}, {"a$", "a\n", "a\r\n", "a\u0085", "a\n\n"}, {"^a.$", "a\r\n"},
    {"a$\\n", "a\n"}, {"(?m)^", "a\r\nb\n", "a\nb", ""}, {"(?m)$", "a\r\nb\u2029"}, {"(?<=a)b(?!c)", "abcab"}, {"(a)\\12", "aa2"},
    {"(?<n>.)\\k<n>", "abb"}, {"a*+a", "aa"}, {"(|a)*", "aa"}, {"\\R\\n", "\r\n"}, {"(?<=\\G..)", "abcde"}};
  static final String[] NUMBERS = {"0", "-0", "1", "0.1", "0.001", "0.00099", "9999999", "1e7", "-1234.5678", "1.5e-10", "1e10", "3.4028235e38",
                                   "1.4e-45", "4.9e-324", "1.7976931348623157e308", "NaN", "-Infinity"};
  static final String[] DATE_PATTERNS = {"yyyy-MM-dd'T'HH:mm:ss.SSS", "y yy M d D", "MMM MMMM E EEEE", "h 'o''clock' a", "YYYY ww", "u",
                                         "S SSSSSS", "Z ZZ", "X XX XXX", "Q QQQ", "yyyy 'open"};
  static final String[][] DATE_TEXTS = {
    {"yyyy-MM-dd HH:mm:ss", "2024-02-29 23:59:59", "2023-02-30 00:00:00", "2024-1-2 3:4:5", "2024-13-01 00:00:00", "2024-01-02 03:04:05 x", "x"},
    {"yyyyMMddHHmm", "196912312359"}, {"d MMM yy h:mm a", "5 Mar 24 12:30 AM"}, {"EEEE, MMMM d yyyy H", "Monday, June 3 2024 7"}};
  static final String[] NAMES = {"1.csv", "a,b.csv", "a.csv", "ab.csv", "b.csv", "{c}.csv", "é.csv"};
  static final String[] GLOBS = {"*.csv", "?.csv", "??.csv", "{a,b}.csv", "{a,a*}.csv", "{a{,b},é,none}.csv", "[a-b].csv", "[!a].csv", "[é1].csv",
                                 "\\{c\\}.csv", "{a\\,b,1}.csv", "a,b.csv", "x*"};

  static String answer(Callable<Object> call) {
    try {
      return call.call().toString();
    } catch (Exception error) {
      return "error";
    }
  }

  static String literal(String text) {
    StringBuilder out = new StringBuilder("\"");
    text.codePoints().forEach(c -> {
      if (c < 32) out.append(String.format("\\%03o", c));
      else if (c > 126 && c < 0x10000 && !Character.isLetter(c)) out.append(String.format("\\u%04x", c));
      else out.append(c == '"' || c == '\\' ? "\\" : "").appendCodePoint(c);
    });
    return out + "\"";
  }

  static void row(Object... fields) {
    StringJoiner line = new StringJoiner(", ", "{", "},");
    for (Object field : fields) line.add(field instanceof String text ? literal(text) : field.toString());
    System.out.println(line);
  }

  static void table(String type, String name, Runnable rows) {
    System.out.println("\ninline constexpr " + type + " " + name + "[] = {");
    rows.run();
    System.out.println("};");
  }

  static void regexes() {
    for (String[][] cases : new String[][][] {REGEXES, REGEXES_BEYOND_RE2}) {
      for (String[] texts : cases) {
        for (int i = 1; i < texts.length; i++) {
          String pattern = texts[0], text = texts[i];
          row(pattern, text, answer(() -> text.replaceAll(pattern, "<$0>")), answer(() -> text.matches(pattern)),
              answer(() -> Pattern.compile(pattern, Pattern.DOTALL).matcher(text).find()), cases == REGEXES_BEYOND_RE2);
        }
      }
    }
  }

  static SimpleDateFormat simple(String pattern, ZoneOffset offset) {
    SimpleDateFormat format = new SimpleDateFormat(pattern);
    format.setTimeZone(TimeZone.getTimeZone(offset));
    return format;
  }

  static void formattedDates(String time, String zone) {
    Instant instant = Instant.parse(time);
    ZoneOffset offset = ZoneOffset.of(zone);
    long millis = instant.toEpochMilli();
    for (String pattern : DATE_PATTERNS) {
      row(pattern, millis, offset.getTotalSeconds(), zone, answer(() -> simple(pattern, offset).format(new Date(millis))),
          answer(() -> DateTimeFormatter.ofPattern(pattern).format(instant.atOffset(offset))),
          answer(() -> DateTimeFormat.forPattern(pattern).withZone(DateTimeZone.forID(zone)).print(millis)));
    }
  }

  static void parsedDates() {
    for (String[] texts : DATE_TEXTS) {
      for (int i = 1; i < texts.length; i++) {
        String pattern = texts[0], text = texts[i];
        row(pattern, text, answer(() -> simple(pattern, ZoneOffset.UTC).parse(text).getTime() / 1000),
            answer(() -> LocalDateTime.parse(text, DateTimeFormatter.ofPattern(pattern)).toEpochSecond(ZoneOffset.UTC)),
            answer(() -> DateTimeFormat.forPattern(pattern).withZoneUTC().parseMillis(text) / 1000));
      }
    }
  }

  static void globs() {
    for (String glob : GLOBS) {
      StringBuilder matches = new StringBuilder();
      for (String name : NAMES) if (new GlobPattern(glob).matches(name)) matches.append(name + " ");
      row(glob, matches.toString());
    }
  }

  public static void main(String[] arguments) throws Exception {
    if (Runtime.version().feature() != 17) throw new IllegalStateException("this needs Java 17; later versions changed \\b");
    Locale.setDefault(Locale.US);
    System.setOut(new PrintStream("tables.inc", "UTF-8"));
    System.out.println("// Generated by WriteAnswers.java. Do not edit.");
    table("Regex", "kRegexes", WriteAnswers::regexes);
    table("Number", "kNumbers", () -> { for (String n : NUMBERS) row(Double.valueOf(n).toString(), Float.valueOf(n).toString()); });
    table("FormattedDate", "kFormattedDates", () -> {
      formattedDates("2021-01-03T00:04:05Z", "+00:00");
      formattedDates("2024-12-29T12:00:00Z", "+05:30");
      formattedDates("1969-12-31T20:00:00.045Z", "-08:00");
    });
    table("ParsedDate", "kParsedDates", WriteAnswers::parsedDates);
    table("const char*", "kFileNames", () -> { for (String name : NAMES) System.out.println(literal(name) + ","); });
    table("Glob", "kGlobs", WriteAnswers::globs);
  }
}
