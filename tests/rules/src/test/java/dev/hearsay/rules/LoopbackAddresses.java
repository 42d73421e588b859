package dev.hearsay.rules;

import dev.hearsay.repository.Repository.TextFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Test classes run in parallel, and agents use fixed ports, so each class that starts agents needs its own addresses. */
final class LoopbackAddresses {
    private static final Pattern STARTS_PROCESSES = Pattern.compile("AgentProcess|ProcessBuilder");

    /** An address outside 127.0.0.x, or the prefix of a range, which ends with the dot. */
    private static final Pattern ADDRESS = Pattern.compile("\\b127\\.(?!0\\.0\\.)\\d+\\.\\d+\\.\\d*");

    private LoopbackAddresses() {}

    static List<String> check(List<TextFile> files) {
        Map<String, String> owners = new HashMap<>();
        List<String> problems = new ArrayList<>();
        for (TextFile file : files) {
            String source = file.content();
            if (!file.path().contains("/src/test/")
                    || !STARTS_PROCESSES.matcher(source).find()) {
                continue;
            }
            Matcher address = ADDRESS.matcher(source);
            while (address.find()) {
                String owner = owners.computeIfAbsent(address.group(), _ -> file.path());
                if (!owner.equals(file.path())) {
                    problems.add(file.path() + " shares " + address.group() + " with " + owner
                            + ", so one fails when both run at once. Choose an unused address.");
                }
            }
        }
        return problems;
    }
}
