/**
 * How the processes of one project find each other without a server, and where they keep their state. Begin with
 * {@link dev.hearsay.agent.project.ProjectMember}.
 */
@NullMarked
package dev.hearsay.agent.project;

import org.jspecify.annotations.NullMarked;
