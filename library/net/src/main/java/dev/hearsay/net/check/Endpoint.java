package dev.hearsay.net.check;

import dev.hearsay.api.service.CheckTarget;
import java.net.MalformedURLException;
import java.net.URL;

/**
 * Where a check connects to.
 *
 * @param host a name, or an IP address without brackets
 */
record Endpoint(String host, int port) {
    /** Throws {@link IllegalArgumentException} if the URL lacks a host or has a wrong port. */
    static Endpoint of(CheckTarget.Http target) {
        String rule = "check URL needs a host and a port from 1 to 65535, as in http://localhost:8080/health";
        try {
            // URI does not parse a host with an underscore, which is common among containers.
            URL url = target.uri().toURL();
            Endpoint endpoint = new Endpoint(
                    url.getHost().replaceAll("[\\[\\]]", ""), url.getPort() < 0 ? url.getDefaultPort() : url.getPort());
            if (endpoint.host.isEmpty() || endpoint.port < 1 || endpoint.port > 0xFFFF) {
                throw new IllegalArgumentException(rule + ": it has '" + endpoint + "'");
            }
            return endpoint;
        } catch (MalformedURLException e) {
            throw new IllegalArgumentException(rule + ": " + e.getMessage(), e);
        }
    }

    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
