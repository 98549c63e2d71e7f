package io.lifeboat.cluster.engine.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.engine.OperationResult;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EtcdErrorTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          15 | corrupt cluster                                            | CORRUPT           | true
          3  | user name is empty                                         | NO_CREDENTIALS    | true
          7  | permission denied                                          | NO_CREDENTIALS    | true
          2  | too many requests                                          | BUSY              | true
          3  | request is too large                                       | TOO_LARGE         | true
          3  | key is not provided                                        | INVALID           | true
          11 | mvcc: required revision has been compacted                 | NO_REVISION       | true
          14 | no leader                                                  | NO_LEADER         | true
          9  | not leader                                                 | WRONG_MEMBER      | true
          14 | rpc not supported for learner                              | WRONG_MEMBER      | true
          14 | unhealthy cluster                                          | UNHEALTHY         | true
          2  | re-configuration failed due to not enough started members  | TOO_FEW_STARTED   | true
          9  | Peer URLs already exists                                   | MEMBER_EXISTS     | true
          5  | member not found                                           | NO_SUCH_MEMBER    | true
          9  | can only promote a learner member                          | NOT_A_LEARNER     | true
          9  | can only promote a learner member which is in sync with leader | LEARNER_BEHIND | true
          9  | too many learner members in cluster                        | TOO_MANY_LEARNERS | true
          9  | bad leader transferee                                      | BAD_TRANSFEREE    | true
          14 | request timed out, possibly due to previous leader failure | TIMED_OUT         | false
          2  | request timed out, leader transfer took too long           | TIMED_OUT         | false
          14 | leader changed                                             | INTERRUPTED       | false
          14 | server stopped                                             | INTERRUPTED       | false
          2  | request cancelled                                          | INTERRUPTED       | false
          9  | something new                                              | OTHER_REFUSAL     | true
          13 | something new                                              | OTHER             | false
          0  | something new                                              | OTHER             | false
          """)
  void errorIsExplainedAndQuoted(int code, String text, EtcdError error, boolean isDefinite) {
    EtcdApi.ErrorAnswer answer = new EtcdApi.ErrorAnswer(code, "etcdserver: " + text);

    assertThat(answer.error()).isEqualTo(error);
    assertThat(answer.phrase().toString()).contains("etcdserver: " + text);
    assertThat(EtcdClient.toResult(answer, false))
        .isInstanceOf(isDefinite ? OperationResult.Fail.class : OperationResult.NotKnown.class);
  }

  @Test
  void writeThatExceedsQuotaIsNotKnown() {
    IOException error = new EtcdApi.ErrorAnswer(8, "etcdserver: mvcc: database space exceeded");

    assertThat(EtcdClient.toResult(error, false)).isInstanceOf(OperationResult.NotKnown.class);
    assertThat(EtcdClient.toResult(error, true).isRefusedByStore()).isTrue();
  }
}
