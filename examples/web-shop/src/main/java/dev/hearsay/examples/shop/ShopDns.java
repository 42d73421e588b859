package dev.hearsay.examples.shop;

import java.util.Properties;
import javax.naming.Context;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;
import javax.naming.directory.DirContext;
import javax.naming.directory.InitialDirContext;

/** Asks the agent's DNS what HAProxy asks. */
record ShopDns(int port) {
    static final String NAME = "_shop._tcp.service.consul";

    /** Returns the number of instances, or -1 if the agent does not answer. */
    @SuppressWarnings("BanJNDI") // It reads DNS records of a constant name as text, and looks up no objects.
    int instances() {
        Properties settings = new Properties();
        settings.setProperty(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.dns.DnsContextFactory");
        settings.setProperty(Context.PROVIDER_URL, "dns://127.0.0.1:" + port);
        settings.setProperty("com.sun.jndi.dns.timeout.retries", "1");
        try {
            DirContext dns = new InitialDirContext(settings);
            try {
                return dns.getAttributes(NAME, new String[] {"SRV"}).get("SRV").size();
            } finally {
                dns.close();
            }
        } catch (NameNotFoundException e) {
            return 0;
        } catch (NamingException e) {
            return -1;
        }
    }
}
