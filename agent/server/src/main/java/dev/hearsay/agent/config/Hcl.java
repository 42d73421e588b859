package dev.hearsay.agent.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.core.io.JsonStringEncoder;

/**
 * Translates HCL into JSON that has every key on the same line, so that one reader serves both. A repeated block becomes a repeated key.
 * Used once.
 *
 * <p>This is version 1 of HCL, which Consul reads: literals, lists, objects and blocks, without expressions. The parsers on Maven Central
 * implement Terraform's version 2, and reject valid files of Consul. hcl4j also accepts unclosed blocks, and keeps no lines.
 */
final class Hcl {
    private static final int MAX_DEPTH = 32;
    private static final Pattern NAME = Pattern.compile("[\\p{L}_][\\p{L}\\p{N}_.-]*+");
    private static final Pattern NUMBER =
            Pattern.compile("-?(?:0[xX](?<hex>\\p{XDigit}{1,16}+)|\\d++(?:\\.\\d++)?(?:[eE][-+]?\\d++)?)(?![\\w.])");
    private static final Pattern BOOLEAN = Pattern.compile("(?:true|false)(?![\\w.-])");
    private static final Pattern HEREDOC = Pattern.compile("<<(-?)(\\w++)[ \\t]*+\\n");
    private static final Pattern ESCAPE = Pattern.compile(
            "\\\\(?:([abfnrtv\"\\\\])|([0-3][0-7]{2})|x(\\p{XDigit}{2})|u(\\p{XDigit}{4})|U((?:000\\p{XDigit}|0010)\\p{XDigit}{4}))");

    private final String text;
    private final StringBuilder json = new StringBuilder();
    private int at;
    private int line = 1;
    private int jsonLine = 1;

    /** A syntax error. The message never repeats a value, which may be a secret. */
    static final class SyntaxException extends Exception {
        private static final long serialVersionUID = 1L;

        final int line;

        SyntaxException(int line, String rule) {
            super(rule);
            this.line = line;
        }
    }

    private Hcl(String text) {
        this.text = text.replace("\r\n", "\n").replace('\r', '\n');
    }

    /** Returns the JSON. As in Consul, a text that is JSON already is taken as it is. */
    static String toJson(String text) throws SyntaxException {
        if (text.stripLeading().startsWith("{")) {
            return text;
        }
        Hcl hcl = new Hcl(text);
        hcl.object(0);
        return hcl.json.toString();
    }

    /** Reads up to and including the closing brace. Depth 0 is the file, which has no braces. */
    private void object(int depth) throws SyntaxException {
        int opened = line;
        emit("{");
        for (String comma = ""; depth == 0 ? more() : !closes("}", opened); comma = ",") {
            emit(comma);
            item(depth);
            take(",");
        }
        emit("}");
    }

    /** Reads {@code key = value}, or a block. A label makes another level: {@code a "b" {}} is {@code a { b {} }}. */
    private void item(int depth) throws SyntaxException {
        checkDepth(depth);
        Matcher name = NAME.matcher(text);
        if (sees("\"")) {
            emitText(quoted());
        } else if (take(name)) {
            emitText(name.group());
        } else {
            throw wrong(sees("}") ? "this } closes nothing" : "expected a key, as in key = \"value\"");
        }
        emit(":");
        int keyLine = line;
        if (take("=") || sees("{")) {
            value(depth);
        } else if (line == keyLine && labelsFollow()) {
            emit("{");
            item(depth + 1);
            emit("}");
        } else {
            throw new SyntaxException(keyLine, "expected = or { behind the key, as in key = \"value\"");
        }
    }

    private boolean labelsFollow() {
        return Pattern.compile("(?:(?:\"[^\"\\n]*+\"|[\\w.-]++)[ \\t]*+){1,8}+\\{")
                .matcher(text)
                .region(at, text.length())
                .lookingAt();
    }

    private void value(int depth) throws SyntaxException {
        checkDepth(depth);
        int keyLine = line;
        Matcher word = BOOLEAN.matcher(text);
        if (take("{")) {
            object(depth + 1);
        } else if (take("[")) {
            list(depth + 1);
        } else if (sees("\"")) {
            emitText(quoted());
        } else if (take(word)) {
            emit(word.group());
        } else if (take(word.usePattern(NUMBER))) {
            emit(number(word));
        } else if (take(word.usePattern(HEREDOC))) {
            heredoc(word.group(2), !word.group(1).isEmpty());
        } else {
            throw new SyntaxException(
                    keyLine,
                    "expected a value: a text in straight double quotes, a number, true, false, [...] or {...}");
        }
    }

    private void list(int depth) throws SyntaxException {
        int opened = line;
        emit("[");
        for (String comma = ""; !closes("]", opened); comma = ",") {
            emit(comma);
            boolean heredoc = sees("<<");
            value(depth);
            int valueLine = line;
            if (!take(",") && !heredoc && more() && !sees("]")) {
                throw new SyntaxException(
                        valueLine, "expected a comma, or the ] of the list that begins on line " + opened);
            }
        }
        emit("]");
    }

    private String number(Matcher number) throws SyntaxException {
        String hex = number.group("hex");
        if (hex != null) {
            return (number.group().startsWith("-") ? "-" : "") + new BigInteger(hex, 16);
        }
        if (number.group().matches("-?0\\d.*")) {
            throw wrong("a number that begins with 0 is octal in HCL: remove the 0");
        }
        return number.group();
    }

    /** Reads a text in quotes. Whatever is between <code>${</code> and its closing brace stays as it is, quotes included. */
    private String quoted() throws SyntaxException {
        // Octal and hexadecimal escapes stand for bytes.
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        int braces = 0;
        at++;
        while (at < text.length() && text.charAt(at) != '\n') {
            int c = text.codePointAt(at);
            if (braces == 0 && c == '"') {
                at++;
                return bytes.toString(UTF_8);
            }
            if (braces == 0 && c == '\\') {
                bytes.writeBytes(escape());
                continue;
            }
            if (c == '{' && (braces > 0 || text.charAt(at - 1) == '$')) {
                braces++;
            } else if (c == '}' && braces > 0) {
                braces--;
            }
            bytes.writeBytes(Character.toString(c).getBytes(UTF_8));
            at += Character.charCount(c);
        }
        throw wrong(
                braces > 0 ? "a ${ in this text has no }" : "a text ends on its line, with a straight double quote");
    }

    private byte[] escape() throws SyntaxException {
        Matcher escape = ESCAPE.matcher(text);
        if (!take(escape)) {
            throw wrong("there is no such escape: write a backslash as \\\\");
        }
        if (escape.group(1) != null) {
            return new byte[] {(byte) "\007\b\f\n\r\t\013\"\\".charAt("abfnrtv\"\\".indexOf(escape.group(1)))};
        }
        if (escape.group(2) != null) {
            return new byte[] {(byte) Integer.parseInt(escape.group(2), 8)};
        }
        int code = Integer.parseInt(escape.group().substring(2), 16);
        return escape.group(3) != null
                ? new byte[] {(byte) code}
                : Character.toString(code).getBytes(UTF_8);
    }

    /** Reads the lines up to the marker. {@code <<-} takes the marker's indentation off, if all lines have it. */
    private void heredoc(String marker, boolean unindent) throws SyntaxException {
        Matcher end = Pattern.compile("^([ \\t]*+)" + marker + "[ \\t]*+$", Pattern.MULTILINE | Pattern.UNIX_LINES)
                .matcher(text);
        if (!end.find(at)) {
            throw wrong("no line ends this text: write " + marker + " on a line of its own");
        }
        List<String> lines = text.substring(at, end.start()).lines().toList();
        String indent = end.group(1);
        int cut = unindent && lines.stream().allMatch(each -> each.startsWith(indent)) ? indent.length() : 0;
        emitText(lines.stream().map(each -> each.substring(cut) + "\n").collect(Collectors.joining()));
        line += lines.size() + 1;
        at = end.end();
    }

    private boolean closes(String bracket, int opened) throws SyntaxException {
        if (!more()) {
            throw new SyntaxException(opened, "the file ends before the " + bracket + " that belongs to this line");
        }
        return take(bracket);
    }

    /** Skips blanks and comments, and returns whether anything follows. */
    private boolean more() throws SyntaxException {
        while (at < text.length()) {
            char c = text.charAt(at);
            int next = at + 1;
            if (c == '#' || text.startsWith("//", at)) {
                next = text.indexOf('\n', at) < 0 ? text.length() : text.indexOf('\n', at);
            } else if (text.startsWith("/*", at)) {
                next = text.indexOf("*/", at + 2) + 2;
                if (next < at + 4) {
                    throw wrong("this comment has no */");
                }
            } else if (!Character.isWhitespace(c) && !Character.isSpaceChar(c)) {
                return true;
            }
            for (; at < next; at++) {
                line += text.charAt(at) == '\n' ? 1 : 0;
            }
        }
        return false;
    }

    private boolean sees(String token) throws SyntaxException {
        return more() && text.startsWith(token, at);
    }

    private boolean take(String token) throws SyntaxException {
        boolean seen = sees(token);
        at += seen ? token.length() : 0;
        return seen;
    }

    private boolean take(Matcher token) {
        boolean seen = token.region(at, text.length()).lookingAt();
        at = seen ? token.end() : at;
        return seen;
    }

    private void emitText(String value) {
        emit("\"");
        JsonStringEncoder.getInstance().quoteAsString(value, json);
        json.append('"');
    }

    private void emit(String token) {
        json.append("\n".repeat(line - jsonLine)).append(token);
        jsonLine = line;
    }

    private void checkDepth(int depth) throws SyntaxException {
        if (depth > MAX_DEPTH) {
            throw wrong("it is nested deeper than " + MAX_DEPTH);
        }
    }

    private SyntaxException wrong(String rule) {
        return new SyntaxException(line, rule);
    }
}
