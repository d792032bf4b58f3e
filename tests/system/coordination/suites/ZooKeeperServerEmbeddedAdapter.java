package org.apache.curator.test;

import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/**
 * Stands before curator-test's class of this name, so that its TestingServer and TestingCluster start `tusk coordinator`s. The environment's TUSK is the
 * program. What tests set for ZooKeeper, as properties of a server or of the Java machine, becomes the coordinator's setting.
 */
public class ZooKeeperServerEmbeddedAdapter implements ZooKeeperMainFace {
    private static final long START_MS = 30_000;
    private Process process;
    private int clientPort;

    @Override
    public void start(QuorumPeerConfigBuilder builder) {
        try {
            Properties zookeeper = builder.buildProperties();
            String host = builder.getInstanceSpec().getHostname();
            clientPort = Integer.parseInt(zookeeper.getProperty("clientPort"));
            if (clientPort == 0) {
                clientPort = InstanceSpec.getRandomPort();
            }
            List<String> command = new ArrayList<>(List.of(System.getenv("TUSK"), "coordinator"));
            settings(zookeeper, builder.getInstanceSpec()).forEach((name, value) -> command.addAll(List.of("--set", "coordination." + name + "=" + value)));
            File folder = new File(zookeeper.getProperty("dataDir"));
            folder.mkdirs();  // a test may start a server again whose folder is gone
            ProcessBuilder.Redirect log = ProcessBuilder.Redirect.appendTo(new File(folder, "coordinator.log"));
            process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log).start();
            Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
            awaitPort(host);
        } catch (Exception e) {
            throw new FailedServerStartException(e);
        }
    }

    private Map<String, String> settings(Properties zookeeper, InstanceSpec spec) {
        String host = spec.getHostname();
        Map<String, String> settings = new TreeMap<>();
        settings.put("dir", new File(zookeeper.getProperty("dataDir"), "coordinator").getPath());
        settings.put("client_address", host + ":" + clientPort);
        settings.put("http_address", host + ":0");
        settings.put("four_letter_words", "*");
        settings.put("log_segment", "4m");
        int tick = Integer.parseInt(zookeeper.getProperty("tickTime"));
        settings.put("min_session_timeout", Math.max(100, Integer.parseInt(zookeeper.getProperty("minSessionTimeout"))) + "ms");
        settings.put("max_session_timeout", Integer.parseInt(zookeeper.getProperty("maxSessionTimeout", "" + 20 * tick)) + "ms");
        settings.put("reap_interval", Math.max(10, Integer.getInteger("znode.container.checkIntervalMs", 10_000)) + "ms");
        settings.put("super_digest", System.getProperty("zookeeper.DigestAuthenticationProvider.superDigest", ""));
        // Members are numbered in the order of their addresses; with a host of its own each has the number that the test expects.
        Map<Integer, String> members = new TreeMap<>();
        for (String name : zookeeper.stringPropertyNames()) {
            if (name.startsWith("server.")) {
                String number = name.substring(7);
                members.put(Integer.valueOf(number), host.replaceFirst("[0-9]+$", number) + ":" + zookeeper.getProperty(name).split(":")[1]);
            }
        }
        settings.put("members", String.join(",", members.values()));
        settings.put("address", members.isEmpty() ? host + ":" + InstanceSpec.getRandomPort() : members.get(spec.getServerId()));
        return settings;
    }

    private void awaitPort(String host) throws IOException, InterruptedException {
        for (long end = System.currentTimeMillis() + START_MS; ; Thread.sleep(5)) {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(host, clientPort), 1000);
                return;
            } catch (IOException e) {
                if (!process.isAlive() || System.currentTimeMillis() > end) {
                    throw e;
                }
            }
        }
    }

    @Override
    public int getClientPort() {
        return clientPort;
    }

    @Override
    public void kill() {
        end(true);
    }

    @Override
    public void close() {
        end(false);
    }

    private void end(boolean killed) {
        if (process == null) {
            return;
        }
        if (killed) {
            process.destroyForcibly();
        } else {
            process.destroy();
        }
        process.onExit().join();
    }
}
