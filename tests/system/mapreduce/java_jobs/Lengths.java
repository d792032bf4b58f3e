import java.io.*;
import java.nio.file.Files;
import org.apache.hadoop.conf.Configured;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.io.*;
import org.apache.hadoop.mapred.*;
import org.apache.hadoop.util.*;

/** A job of the old API. It writes each line with its length, after the texts of the local files in the property `prefixes`. */
public class Lengths extends Configured implements Tool {
  public static class Measure extends MapReduceBase implements Mapper<LongWritable, Text, Text, IntWritable> {
    String[] files;

    public void configure(JobConf job) {
      files = job.getTrimmedStrings("prefixes");
    }

    public void map(LongWritable offset, Text line, OutputCollector<Text, IntWritable> out, Reporter reporter) throws IOException {
      String prefix = "";
      for (String file : files) prefix += Files.readString(new File(file).toPath());
      out.collect(new Text(prefix + line), new IntWritable(line.getLength()));
    }
  }

  public int run(String[] paths) throws Exception {
    if (paths.length != 2) return 7;
    JobConf job = new JobConf(getConf(), Lengths.class);
    for (String name : job.getTrimmedStrings("classes")) job.getClassByName(name);
    job.setMapperClass(Measure.class);
    job.setOutputKeyClass(Text.class);
    job.setOutputValueClass(IntWritable.class);
    FileInputFormat.setInputPaths(job, paths[0]);
    FileOutputFormat.setOutputPath(job, new Path(paths[1]));
    JobClient.runJob(job);
    String captured = System.getProperty("oozie.action.output.properties");
    if (captured != null) Files.writeString(new File(captured).toPath(), "next=" + System.getProperty("next"));
    return 0;
  }

  public static void main(String[] arguments) throws Exception {
    System.exit(ToolRunner.run(new Lengths(), arguments));
  }
}

class FirstLibrary {}

class SecondLibrary {}
