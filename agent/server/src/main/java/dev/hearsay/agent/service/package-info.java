/** The services that an agent offers on behalf of programs: their definitions in Consul's form, and how they survive a restart. */
@NullMarked
package dev.hearsay.agent.service;

import org.jspecify.annotations.NullMarked;
