/** Describes the files that people write. Parsers and JSON Schemas use the same descriptions. */
@NullMarked
package io.lifeboat.cluster.format;

import org.jspecify.annotations.NullMarked;
