<!-- What tests/system/tablets/clients/run fetches: Google's Java client for Bigtable's data API. Not every Maven mirror has the two excluded
     jars. The script generates the first from the definitions in proto-google-cloud-bigtable-v2, and only the admin client needs the second. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>tusk</groupId>
  <artifactId>bigtable-checks</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <dependencies>
    <dependency>
      <groupId>com.google.cloud</groupId>
      <artifactId>google-cloud-bigtable</artifactId>
      <version>2.73.0</version>
      <exclusions>
        <exclusion><groupId>com.google.api.grpc</groupId><artifactId>grpc-google-cloud-bigtable-v2</artifactId></exclusion>
        <exclusion><groupId>com.google.api.grpc</groupId><artifactId>proto-google-cloud-bigtable-admin-v2</artifactId></exclusion>
      </exclusions>
    </dependency>
  </dependencies>
</project>
