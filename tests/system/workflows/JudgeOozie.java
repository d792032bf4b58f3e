// Says whether Oozie 5.2.1 would accept an XML file at submission, using its schemas, its workflow parser and its coordinator's
// expressions. No service that reaches a file system or a server is started, so included datasets and other files are not read.
// Each line of input has an XML file and its possible properties files, with tabs between them. A line of output has the verdict.
import java.io.*;
import java.lang.reflect.*;
import java.nio.file.*;
import java.util.*;
import java.util.regex.*;
import javax.xml.transform.stream.StreamSource;
import org.apache.hadoop.conf.Configuration;
import org.apache.oozie.*;
import org.apache.oozie.command.bundle.BundleSubmitXCommand;
import org.apache.oozie.command.coord.CoordSubmitXCommand;
import org.apache.oozie.service.*;
import org.apache.oozie.util.*;
import org.apache.oozie.workflow.lite.LiteWorkflowAppParser;
import org.jdom.Element;

public class JudgeOozie {
  static Object call(Object command, String name, Object... arguments) throws Throwable {
    for (Method method : command.getClass().getDeclaredMethods()) {
      if (!method.getName().equals(name) || method.getParameterCount() != arguments.length) continue;
      method.setAccessible(true);
      try {
        return method.invoke(command, arguments);
      } catch (InvocationTargetException thrown) {
        throw thrown.getCause();
      }
    }
    throw new NoSuchMethodError(name);
  }

  static void submit(String xml, Configuration properties) throws Throwable {
    Element root = XmlUtils.parseXml(xml);
    SchemaService schemas = Services.get().get(SchemaService.class);
    if (root.getName().equals("workflow-app")) {
      new LiteWorkflowAppParser(schemas.getSchema(SchemaService.SchemaName.WORKFLOW), LiteWorkflowStoreService.LiteControlNodeHandler.class,
                                LiteWorkflowStoreService.LiteDecisionHandler.class, LiteWorkflowStoreService.LiteActionHandler.class)
          .validateAndParse(new StringReader(xml), properties);
      return;
    }
    boolean isBundle = root.getName().equals("bundle-app");
    schemas.getValidator(isBundle ? SchemaService.SchemaName.BUNDLE : SchemaService.SchemaName.COORDINATOR)
        .validate(new StreamSource(new StringReader(xml)));
    ParameterVerifier.verifyParameters(properties, root);
    String plain = XmlUtils.removeComments(xml);
    if (isBundle) {
      call(new BundleSubmitXCommand(properties), "resolvedVarsandFunctions", plain, properties);
      return;
    }
    CoordSubmitXCommand command = new CoordSubmitXCommand(properties);
    CoordinatorJobBean job = new CoordinatorJobBean();
    job.setAppNamespace(root.getNamespaceURI());
    Field field = CoordSubmitXCommand.class.getDeclaredField("coordJob");
    field.setAccessible(true);
    field.set(command, job);
    call(command, "initEvaluators");
    Element datasets = root.getChild("datasets", root.getNamespace());
    if (datasets != null && datasets.getChild("include", root.getNamespace()) != null) {
      call(command, "resolveInitial", properties, plain, job);
    } else {
      command.basicResolveAndIncludeDS(plain, properties, job);
    }
    call(command, "validateCoordinatorJob");
  }

  static void read(String path, Configuration into) {
    try (InputStream in = new FileInputStream(path)) {
      Properties properties = new Properties();
      if (path.endsWith(".xml")) {
        properties = new XConfiguration(in).toProperties();
      } else {
        properties.load(in);
      }
      for (String name : properties.stringPropertyNames()) into.set(name, properties.getProperty(name).trim());
    } catch (IOException | IllegalArgumentException unreadable) {
      System.err.println(path + ": " + unreadable);
    }
  }

  // Tries each properties file on top of all the others, and then alone. Returns the first error unless one attempt is accepted.
  static String judge(String[] files) throws IOException {
    String xml = new String(Files.readAllBytes(Paths.get(files[0])), "UTF-8"), firstError = null;
    int choices = Math.max(1, files.length - 1);
    for (int attempt = 0; attempt < 2 * choices; attempt++) {
      int chosen = 1 + attempt % choices;
      Configuration properties = new XConfiguration();
      for (int other = files.length - 1; other > 0 && attempt < choices; other--) read(files[other], properties);
      if (chosen < files.length) read(files[chosen], properties);
      properties.set("user.name", "ann");
      // The job's times must be in the server's zone, so the server is given theirs.
      StringBuilder values = new StringBuilder();
      properties.forEach(entry -> values.append(entry.getValue()));
      Matcher offset = Pattern.compile("T\\d\\d:\\d\\d([+-]\\d{4})").matcher(xml + values);
      Configuration zone = new Configuration(false);
      zone.set("oozie.processing.timezone", offset.find() ? "GMT" + offset.group(1) : "UTC");
      DateUtils.setConf(zone);
      try {
        for (Map.Entry<String, String> entry : properties) properties.set(entry.getKey(), properties.get(entry.getKey()));
        submit(xml, properties);
        return "accepted";
      } catch (Error | NullPointerException missingClassOrService) {
        throw missingClassOrService;
      } catch (Throwable error) {
        String text = error.getMessage();
        for (Throwable cause = error; (cause = cause.getCause()) != null;) {
          if (cause.getCause() == null && !text.contains("" + cause.getMessage())) text = cause.getMessage() + "; " + text;
        }
        if (firstError == null) firstError = text.replaceAll("\\s+", " ");
      }
    }
    return firstError;
  }

  public static void main(String[] arguments) throws Exception {
    PrintStream verdicts = System.out;
    System.setOut(System.err);
    Services services = new Services();
    Configuration settings = services.getConf();
    settings.set("oozie.services",
                 "SchedulerService,InstrumentationService,SchemaService,ELService,ActionService".replaceAll("\\w+", "org.apache.oozie.service.$0"));
    // These are a matter of the server's settings, not of the file.
    settings.set("oozie.service.coord.check.maximum.frequency", "false");
    settings.set("oozie.actions.default.name-node", "hdfs://default");
    settings.set("oozie.actions.default.job-tracker", "default");
    services.init();
    BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, "UTF-8"));
    for (String line; (line = lines.readLine()) != null;) verdicts.println(judge(line.split("\t")));
    System.exit(0);
  }
}
