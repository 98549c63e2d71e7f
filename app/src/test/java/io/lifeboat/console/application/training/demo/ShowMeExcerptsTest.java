package io.lifeboat.console.application.training.demo;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ShowMeExcerptsTest {
  @ParameterizedTest
  @EnumSource(ShowMe.class)
  void startsAtOnceAndConsistsOfWholeChapters(ShowMe subject) {
    Demo excerpt = subject.demo();
    Demo whole = BuiltInDemos.load(excerpt.id());
    int last = whole.parts().indexOf(excerpt.parts().getLast()) + 1;

    assertThat(excerpt.start().part()).isEqualTo(1);
    assertThat(excerpt.mode()).isEqualTo(Demo.Mode.SHOW_ME);
    assertThat(excerpt.part(1).chapter()).isNotNull();
    assertThat(last)
        .isPositive()
        .matches(it -> it == whole.parts().size() || whole.chapters().containsKey(it + 1));
  }
}
