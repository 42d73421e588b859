package dev.hearsay.examples.orders;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.Cluster;
import dev.hearsay.spring.test.Applications;
import dev.hearsay.spring.test.HearsayTest;
import java.io.File;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.client.RestClient;

/** The live page in Chromium. It is skipped without {@code chromium} and {@code chromedriver}. */
@HearsayTest(value = Shop.class, instances = 1, properties = "logging.level.root=warn")
class LivePageIT {
    @Test
    void the_page_shows_another_instances_orders_and_outlives_its_own(Applications applications) {
        ChromeDriver page = startChromium();
        try {
            applications.start("spring.profiles.active=stock");
            ConfigurableApplicationContext first = applications.start("spring.profiles.active=orders");
            page.get("http://" + address(applications.get(0)));
            awaitText(page, "status", "Connected to " + address(first));

            ApplicationContext second = applications.start("spring.profiles.active=orders", "hearsay.name=second");
            RestClient.create("http://" + address(second)).post().uri("/ink").retrieve().toBodilessEntity();
            awaitText(page, "orders", "ink, taken by second");

            second.getBean(Cluster.class).state().counter("paper").add(5).join();
            first.close();
            awaitText(page, "status", "Connected to " + address(second));
            awaitText(page, "paper", "5");

            page.findElement(By.cssSelector("button[value=paper]")).click();
            awaitText(page, "orders", "paper, taken by second\nink, taken by second");
            awaitText(page, "paper", "6");
        } finally {
            page.quit();
        }
    }

    private static void awaitText(ChromeDriver page, String id, String text) {
        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(() -> assertEquals(text, page.findElement(By.id(id)).getText()));
    }

    private static String address(ApplicationContext context) {
        return "127.0.0.1:" + context.getEnvironment().getRequiredProperty("local.server.port");
    }

    private static ChromeDriver startChromium() {
        ChromeOptions options = new ChromeOptions()
                .setBinary(program("chromium"))
                .addArguments("--headless=new", "--disable-gpu", "--disable-dev-shm-usage");
        if (System.getProperty("user.name").equals("root")) {
            options.addArguments("--no-sandbox");
        }
        return new ChromeDriver(
                new ChromeDriverService.Builder()
                        .usingDriverExecutable(program("chromedriver"))
                        .build(),
                options);
    }

    private static File program(String name) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .map(folder -> new File(folder, name))
                .filter(File::canExecute)
                .findFirst()
                .orElseGet(() -> Assumptions.abort(name + " is not installed"));
    }
}
