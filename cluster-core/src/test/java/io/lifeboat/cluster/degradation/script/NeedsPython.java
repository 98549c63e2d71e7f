package io.lifeboat.cluster.degradation.script;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.junit.jupiter.api.condition.EnabledIf;

/** Skips a test on the systems for which there is no GraalPy, such as Intel Macs. */
@Retention(RetentionPolicy.RUNTIME)
@EnabledIf("io.lifeboat.cluster.degradation.script.Sources#canRunPython")
@interface NeedsPython {}
