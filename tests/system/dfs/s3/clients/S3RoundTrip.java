// AWS's SDK for Java with its defaults; see test_s3_clients.py.
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import software.amazon.awssdk.core.async.AsyncResponseTransformer;
import software.amazon.awssdk.services.s3.S3AsyncClient;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.S3Exception;

public class S3RoundTrip {
  static void expectSame(byte[] found, Path file) throws Exception {
    if (!Arrays.equals(found, Files.readAllBytes(file))) throw new AssertionError(file + " has come back changed");
  }

  public static void main(String[] arguments) throws Exception {
    String bucket = arguments[0];
    try (S3Client s3 = S3Client.create(); S3AsyncClient inParts = S3AsyncClient.builder().multipartEnabled(true).build()) {
      for (String name : Arrays.copyOfRange(arguments, 1, arguments.length)) {
        Path file = Path.of(name);
        s3.putObject(put -> put.bucket(bucket).key("whole"), file);
        inParts.putObject(put -> put.bucket(bucket).key("parts"), file).join();
        inParts.copyObject(copy -> copy.sourceBucket(bucket).sourceKey("parts").destinationBucket(bucket).destinationKey("java/" + file.getFileName())).join();
        for (String key : new String[] {"whole", "parts"}) {
          expectSame(s3.getObjectAsBytes(get -> get.bucket(bucket).key(key)).asByteArray(), file);
          // This client's download of an empty object sometimes never ends, whichever server answers it.
          if (Files.size(file) == 0) continue;
          expectSame(inParts.getObject(get -> get.bucket(bucket).key(key), AsyncResponseTransformer.toBytes()).join().asByteArray(), file);
        }
      }
      var objects = s3.listObjectsV2(list -> list.bucket(bucket).delimiter("/")).contents().stream().map(one -> ObjectIdentifier.builder().key(one.key()).build()).toList();
      s3.deleteObjects(delete -> delete.bucket(bucket).delete(list -> list.objects(objects)));
      System.out.println("done");
    } catch (S3Exception error) {
      System.out.println(error.awsErrorDetails().errorCode().equals("AccessDenied") ? "refused" : error);
    }
  }
}
