package dev.hearsay.peers;

/** Is told what one member sees. */
interface Witness {
    void heard(String text);

    default void alive(String subject) {}

    default void failed(String subject) {}

    /** Prints a line for each: {@code n1 alive n2}, {@code n1 failed n2}, {@code n1 heard text}. */
    record Printing(String member) implements Witness {
        @Override
        public void alive(String subject) {
            print("alive", subject);
        }

        @Override
        public void failed(String subject) {
            print("failed", subject);
        }

        @Override
        public void heard(String text) {
            print("heard", text);
        }

        private void print(String verb, String what) {
            System.out.println(member + " " + verb + " " + what);
        }
    }
}
