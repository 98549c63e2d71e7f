package io.lifeboat.console.application.policy;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Skips a test on the one system that has JavaFX but no GraalPy. */
@Retention(RetentionPolicy.RUNTIME)
@DisabledOnOs(value = OS.MAC, architectures = "x86_64")
public @interface NeedsPython {}
