/** The picture of degradation: what happens to requests, now and in the last minute. */
@NullMarked
package io.lifeboat.console.ui.pages.degradation.traffic;

import org.jspecify.annotations.NullMarked;
