package dev.hearsay.examples.shop;

/** How HAProxy learns that an instance is gone. */
enum Detection {
    HEARSAY(
            "Hearsay",
            "timeout resolve 100ms",
            "HAProxy asks the agent beside it. It has no list of instances and sends them no checks."),
    DEFAULT_CHECKS(
            "Health checks, default",
            "check inter 2s fall 3",
            "HAProxy has a fixed list of instances. Three failed checks take 4 to 6 s."),
    FAST_CHECKS(
            "Health checks, fast",
            "check inter 100ms fall 3",
            "The same list, checked as often as DNS is asked. Every proxy sends every instance 10 checks a second.");

    final String title;
    /** The words in HAProxy's configuration that set the pace. */
    final String setting;

    final String explanation;

    Detection(String title, String setting, String explanation) {
        this.title = title;
        this.setting = setting;
        this.explanation = explanation;
    }
}
