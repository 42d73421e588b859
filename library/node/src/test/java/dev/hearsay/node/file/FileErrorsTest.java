package dev.hearsay.node.file;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.AccessDeniedException;
import org.junit.jupiter.api.Test;

class FileErrorsTest {
    @Test
    void aDeniedPermissionNamesTheUser() {
        assertEquals(
                "permission denied for the user '" + System.getProperty("user.name") + "'",
                FileErrors.reason(new AccessDeniedException("token")));
    }
}
