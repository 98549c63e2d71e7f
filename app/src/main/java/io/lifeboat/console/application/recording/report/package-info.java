/** Reports about recordings, as documents and as data. */
@NullMarked
package io.lifeboat.console.application.recording.report;

import org.jspecify.annotations.NullMarked;
