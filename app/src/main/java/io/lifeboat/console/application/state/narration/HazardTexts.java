package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.model.Hazard;
import io.lifeboat.console.application.text.Capitalised;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.SurroundingsMsg;

/** The texts of a hazard. Their arguments are the node and the seconds. */
public record HazardTexts(MessageKey action, MessageKey request, MessageKey preview) {
  public static HazardTexts of(Hazard hazard) {
    return switch (hazard) {
      case LOSE_HOST ->
          new HazardTexts(
              SurroundingsMsg.ACTION_LOSE_HOST,
              SurroundingsMsg.DO_LOSE_HOST,
              SurroundingsMsg.PREVIEW_LOSE_HOST);
      case EXHAUST_MEMORY ->
          new HazardTexts(
              new Capitalised(SurroundingsMsg.DO_EXHAUST_MEMORY),
              SurroundingsMsg.DO_EXHAUST_MEMORY,
              SurroundingsMsg.PREVIEW_EXHAUST_MEMORY);
      case FILL_DISK ->
          new HazardTexts(
              new Capitalised(SurroundingsMsg.DO_FILL_DISK),
              SurroundingsMsg.DO_FILL_DISK,
              SurroundingsMsg.PREVIEW_FILL_DISK);
      case SKEW_CLOCK ->
          new HazardTexts(
              SurroundingsMsg.ACTION_SKEW_CLOCK,
              SurroundingsMsg.DO_SKEW_CLOCK,
              SurroundingsMsg.PREVIEW_SKEW_CLOCK);
      case EXPIRE_CERTIFICATE ->
          new HazardTexts(
              SurroundingsMsg.ACTION_EXPIRE_CERTIFICATE,
              SurroundingsMsg.DO_EXPIRE_CERTIFICATE,
              SurroundingsMsg.PREVIEW_EXPIRE_CERTIFICATE);
      case REPLACE_KEY ->
          new HazardTexts(
              new Capitalised(SurroundingsMsg.DO_REPLACE_KEY),
              SurroundingsMsg.DO_REPLACE_KEY,
              SurroundingsMsg.PREVIEW_REPLACE_KEY);
      case REFUSE_CONNECTIONS ->
          new HazardTexts(
              SurroundingsMsg.ACTION_REFUSE_CONNECTIONS,
              SurroundingsMsg.DO_REFUSE_CONNECTIONS,
              SurroundingsMsg.PREVIEW_REFUSE_CONNECTIONS);
      case SMALL_QUOTA ->
          new HazardTexts(
              new Capitalised(SurroundingsMsg.DO_SMALL_QUOTA),
              SurroundingsMsg.DO_SMALL_QUOTA,
              SurroundingsMsg.PREVIEW_SMALL_QUOTA);
      case CORRUPT_STORE ->
          new HazardTexts(
              new Capitalised(SurroundingsMsg.DO_CORRUPT_STORE),
              SurroundingsMsg.DO_CORRUPT_STORE,
              SurroundingsMsg.PREVIEW_CORRUPT_STORE);
      case STRANGER ->
          new HazardTexts(
              SurroundingsMsg.ACTION_STRANGER,
              SurroundingsMsg.DO_STRANGER,
              SurroundingsMsg.PREVIEW_STRANGER);
    };
  }
}
