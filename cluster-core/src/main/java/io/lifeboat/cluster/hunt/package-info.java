/**
 * Searches for short sequences of faults that break a promise: it draws scenarios, runs them, and
 * shrinks those that fail. docs/reference/hunt.md describes it for users.
 */
@NullMarked
package io.lifeboat.cluster.hunt;

import org.jspecify.annotations.NullMarked;
