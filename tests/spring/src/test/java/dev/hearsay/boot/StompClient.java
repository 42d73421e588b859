package dev.hearsay.boot;

import static dev.hearsay.boot.Fixtures.PATIENCE;
import static dev.hearsay.boot.Fixtures.eventually;
import static dev.hearsay.boot.Fixtures.port;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.springframework.context.ApplicationContext;
import org.springframework.messaging.converter.StringMessageConverter;
import org.springframework.messaging.simp.stomp.StompHeaders;
import org.springframework.messaging.simp.stomp.StompSession;
import org.springframework.messaging.simp.stomp.StompSessionHandlerAdapter;
import org.springframework.web.socket.client.standard.StandardWebSocketClient;
import org.springframework.web.socket.messaging.WebSocketStompClient;

/** Spring's STOMP client on a WebSocket. It subscribes to the news and to its user's inbox. */
final class StompClient extends StompSessionHandlerAdapter {
    final List<String> heard = new CopyOnWriteArrayList<>();
    final StompSession session;
    volatile StompHeaders lastHeaders;
    volatile StompHeaders connected;

    StompClient(ApplicationContext server, String user) throws Exception {
        WebSocketStompClient client = new WebSocketStompClient(new StandardWebSocketClient());
        client.setMessageConverter(new StringMessageConverter());
        session = client.connectAsync("ws://127.0.0.1:" + port(server) + "/socket?" + user, this)
                .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        StompTest.App app = server.getBean(StompTest.App.class);
        int before = app.subscriptions.get();
        session.subscribe("/topic/news", this);
        session.subscribe("/user/queue/inbox", this);
        eventually(() -> assertThat(app.subscriptions).hasValue(before + 2));
    }

    @Override
    public void afterConnected(StompSession opened, StompHeaders headers) {
        connected = headers;
    }

    @Override
    public void handleFrame(StompHeaders headers, Object payload) {
        lastHeaders = headers;
        heard.add(String.valueOf(payload));
    }
}
