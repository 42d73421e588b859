package dev.hearsay.gossipsub.net;

import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.DirContext;
import javax.naming.directory.InitialDirContext;

/** Looks up DNS TXT records with the JDK's resolver, which is in the module {@code jdk.naming.dns}. */
final class TextRecords {
    /** Stands for the name servers of the operating system. */
    static final String SYSTEM_SERVERS = "dns:";

    private TextRecords() {}

    /** Returns the records of a name. Blocks. {@code servers} is a URL, such as {@code dns://192.0.2.1:53}. */
    static List<String> lookUp(String servers, String name) throws NamingException {
        Properties settings = new Properties();
        settings.setProperty(DirContext.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.dns.DnsContextFactory");
        settings.setProperty(DirContext.PROVIDER_URL, servers);
        DirContext dns = new InitialDirContext(settings);
        try {
            @SuppressWarnings("BanJNDI") // The name is a host name, not a URL, and DNS returns only text.
            Attribute records = dns.getAttributes(name, new String[] {"TXT"}).get("TXT");
            List<String> texts = new ArrayList<>();
            for (int i = 0; records != null && i < records.size(); i++) {
                texts.add(String.valueOf(records.get(i)));
            }
            return texts;
        } finally {
            dns.close();
        }
    }
}
