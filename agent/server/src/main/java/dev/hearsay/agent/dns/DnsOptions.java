package dev.hearsay.agent.dns;

/**
 * Which instances an answer has, as in Consul's {@code dns_config}.
 *
 * @param onlyPassing whether instances with a warning are left out
 * @param addressLimit the most A and AAAA records of a service; 0 for no limit
 * @param udpAnswerLimit the most records of an answer that must fit into 512 bytes; 0 for as many as fit
 */
public record DnsOptions(boolean onlyPassing, int addressLimit, int udpAnswerLimit) {}
