package dev.hearsay.peers;

import java.io.OutputStream;
import java.util.HashMap;
import java.util.Map;
import org.jgroups.JChannel;
import org.jgroups.Receiver;
import org.jgroups.View;
import org.jgroups.conf.ConfiguratorFactory;
import org.jgroups.conf.ProtocolConfiguration;
import org.jgroups.conf.ProtocolStackConfigurator;

/** One process of {@code bench/run seeds}: JGroups' {@code tcp.xml}, with {@code JDBC_PING2} for discovery. */
public final class JdbcPingMember {
    private JdbcPingMember() {}

    /** Arguments: URL, cluster, number. */
    public static void main(String[] args) throws Exception {
        System.setProperty("jgroups.bind_addr", "127.0.0.1");
        System.setProperty("jgroups.bind_port", String.valueOf(7800 + Integer.parseInt(args[2])));
        channel(args[0]).connect(args[1] + args[2]).close();
        System.out.println("ready");
        System.in.read();
        try (JChannel channel = channel(args[0])) {
            channel.setReceiver(new Receiver() {
                @Override
                public void viewAccepted(View view) {
                    System.out.println("sees " + view.size());
                }
            });
            channel.connect(args[1]);
            System.in.transferTo(OutputStream.nullOutputStream());
        }
    }

    private static JChannel channel(String url) throws Exception {
        ProtocolStackConfigurator stack = ConfiguratorFactory.getStackConfigurator("tcp.xml");
        Map<String, String> settings = new HashMap<>(Map.of(
                "connection_url",
                url,
                "connection_driver",
                "org.postgresql.Driver",
                "connection_username",
                "postgres",
                "connection_password",
                ""));
        stack.getProtocolStack()
                .replaceAll(protocol -> protocol.getProtocolName().endsWith("PING")
                        ? new ProtocolConfiguration("JDBC_PING2", settings)
                        : protocol);
        return new JChannel(stack);
    }
}
