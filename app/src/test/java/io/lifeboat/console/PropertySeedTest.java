package io.lifeboat.console;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropertyAttributes;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

class PropertySeedTest {
  private PropertyAttributes attributes;

  @Property(tries = 1)
  @AddLifecycleHook(AttributesProbe.class)
  void propertyGetsSeedOfRun() {
    assertThat(attributes.seed()).contains(PropertySeed.SEED);
  }

  static final class AttributesProbe implements AroundPropertyHook {
    @Override
    public PropertyExecutionResult aroundProperty(
        PropertyLifecycleContext context, PropertyExecutor property) {
      ((PropertySeedTest) context.testInstance()).attributes = context.attributes();
      return property.execute();
    }
  }
}
