package dev.hearsay.slice;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/** An application that follows the cache's page. It has a package of its own, because it scans for components. */
@SpringBootApplication
class Shop {}
