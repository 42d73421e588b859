package dev.hearsay.agent.mcp;

import java.util.Map;

/** An error of the protocol. A tool that refuses is none: that is a result, which the model reads. */
final class RpcError extends Exception {
    static final int PARSE_ERROR = -32700;
    static final int INVALID_REQUEST = -32600;
    static final int METHOD_NOT_FOUND = -32601;
    static final int INVALID_PARAMS = -32602;
    static final int HEADER_MISMATCH = -32020;
    static final int UNSUPPORTED_VERSION = -32022;

    private static final long serialVersionUID = 1L;

    final int code;
    final transient Map<String, Object> data;

    RpcError(int code, String message) {
        this(code, message, Map.of());
    }

    RpcError(int code, String message, Map<String, Object> data) {
        super(message, null, false, false);
        this.code = code;
        this.data = data;
    }
}
