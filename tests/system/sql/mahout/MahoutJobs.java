import java.util.Arrays;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.util.ToolRunner;
import org.apache.mahout.cf.taste.hadoop.item.RecommenderJob;
import org.apache.mahout.cf.taste.hadoop.similarity.item.ItemSimilarityJob;

/** Runs each argument as a command line of Mahout, with Hadoop's local job runner. */
public class MahoutJobs {
  public static void main(String[] commands) throws Exception {
    org.apache.log4j.BasicConfigurator.configure();
    org.apache.log4j.Logger.getRootLogger().setLevel(org.apache.log4j.Level.WARN);
    for (String command : commands) {
      String[] words = command.split(" ");
      Configuration configuration = new Configuration();
      configuration.set("hadoop.tmp.dir", new java.io.File("hadoop").getAbsolutePath());
      configuration.set("mapreduce.client.completion.pollinterval", "20");
      configuration.set("mapreduce.client.progressmonitor.pollinterval", "20");
      configuration.set("mapreduce.task.io.sort.mb", "1");
      String[] flags = Arrays.copyOfRange(words, 1, words.length);
      if (ToolRunner.run(configuration, words[0].equals("itemsimilarity") ? new ItemSimilarityJob() : new RecommenderJob(), flags) != 0) {
        throw new IllegalStateException(command + " failed");
      }
    }
    System.exit(0);
  }
}
