/** Prints the user that a JDBC connection to this URL has. */
public class JdbcUser {
  public static void main(String[] arguments) throws Exception {
    try (var connection = java.sql.DriverManager.getConnection(arguments[0]); var rows = connection.createStatement().executeQuery("SELECT current_user")) {
      rows.next();
      System.out.println(rows.getString(1));
    }
  }
}
