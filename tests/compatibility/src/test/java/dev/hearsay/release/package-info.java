/** What is published: whether it is complete, and whether it works for somebody who has nothing else. */
package dev.hearsay.release;
