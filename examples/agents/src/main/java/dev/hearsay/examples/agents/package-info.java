/** Three scripted assistants share ten tasks, and one is killed. */
@NullMarked
package dev.hearsay.examples.agents;

import org.jspecify.annotations.NullMarked;
