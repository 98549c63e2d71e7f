package io.lifeboat.console.ui.kit.control;

import io.lifeboat.console.application.text.Columns;
import javafx.scene.Group;
import javafx.scene.control.SkinBase;
import javafx.scene.shape.Circle;
import javafx.scene.shape.Ellipse;
import javafx.scene.shape.Line;
import javafx.scene.shape.Polygon;
import javafx.scene.shape.SVGPath;
import javafx.scene.shape.Shape;
import javafx.scene.text.Text;
import javafx.scene.text.TextBoundsType;
import javafx.scene.transform.Rotate;
import javafx.scene.transform.Scale;
import javafx.scene.transform.Translate;

/**
 * Draws a {@link RoleMark} from shapes; all paint comes from the style sheet. The shapes are drawn
 * for a radius of {@value #R} and then scaled, with their lines and letters.
 */
final class RoleMarkSkin extends SkinBase<RoleMark> {
  private static final double R = 30;
  private static final String CROWN = "M-11 -11 L-13 -23 L-6 -17 L0 -26 L6 -17 L13 -23 L11 -11 Z";
  private static final String CRACK = "M0 -28 L-7 -17 L6 -7 L-6 6 L6 17 L0 28";
  private static final double NAME_WIDTH = 43;
  private static final double BADGE_X = 24;
  private static final double BADGE_Y = -24;

  private final Group drawing = new Group();
  private final Scale scale = new Scale();

  RoleMarkSkin(RoleMark control) {
    super(control);
    drawing.setManaged(false);
    drawing.getTransforms().add(scale);
    getChildren().add(drawing);
    registerChangeListener(control.markProperty(), o -> build());
    registerChangeListener(control.nameProperty(), o -> build());
    registerChangeListener(control.diameterProperty(), o -> fit());
    build();
    fit();
  }

  private void fit() {
    double radius = getSkinnable().diameterProperty().get() / 2;
    scale.setX(radius / R);
    scale.setY(radius / R);
    drawing.setLayoutX(radius);
    drawing.setLayoutY(radius);
  }

  private void build() {
    drawing.getChildren().clear();
    Mark mark = getSkinnable().markProperty().get();
    boolean leads = mark.shape() == Mark.Shape.LEADER || mark.shape() == Mark.Shape.STALE_LEADER;
    boolean cracked = mark.badge().isDamage() && !leads && !mark.shape().isDown();
    drawing.getStyleClass().setAll(mark.shape().styleClass());
    if (mark.cutOff()) {
      drawing.getStyleClass().add("hollow");
    }
    if (cracked) {
      drawing.getStyleClass().add(mark.badge() == Mark.Badge.UNNOTICED ? "unnoticed" : "damaged");
    }
    if (cracked) {
      drawBrokenBody();
    } else {
      drawBody(mark.shape());
    }
    if (leads) {
      SVGPath crown = new SVGPath();
      crown.setContent(CROWN);
      add(crown, "crown");
    }
    Text name = drawText(getSkinnable().nameProperty().get(), 0, leads ? 5 : 0, "name");
    name.layoutBoundsProperty()
        .subscribe(bounds -> {
          double factor = Math.min(1, NAME_WIDTH / Math.max(1, bounds.getWidth()));
          name.setScaleX(factor);
          name.setScaleY(factor);
        });
    drawVotes(mark);
    drawBadge(mark.badge());
  }

  private void drawBody(Mark.Shape shape) {
    switch (shape) {
      case CANDIDATE ->
          add(new Polygon(0, -R * 1.15, R * 1.15, 0, 0, R * 1.15, -R * 1.15, 0), "body");
      case KILLED, STOPPED, QUARANTINED -> {
        add(new Circle(R - 2), "body");
        add(new Line(-R * 0.9, R * 0.9, R * 0.9, -R * 0.9), "stroke");
        if (shape != Mark.Shape.STOPPED) {
          add(new Line(-R * 0.9, -R * 0.9, R * 0.9, R * 0.9), "stroke");
        }
        drawNameGround();
      }
      case FROZEN -> {
        add(new Circle(R - 2), "body");
        add(new Line(-21, -R + 3, -21, R - 3), "stroke");
        add(new Line(21, -R + 3, 21, R - 3), "stroke");
      }
      case PASSIVE -> add(new Circle(R * 0.75), "body");
      case LEADER, STALE_LEADER, FOLLOWER, INACTIVE, STARTING, UNKNOWN ->
          add(new Circle(R - 1), "body");
    }
  }

  /** A damaged node is broken in two, which can be seen from afar. */
  private void drawBrokenBody() {
    for (int side : new int[] {-1, 1}) {
      SVGPath half = new SVGPath();
      half.setContent(CRACK + " A28 28 0 0 " + (side < 0 ? 1 : 0) + " 0 -28 Z");
      half.getTransforms().addAll(new Translate(side * 4, 0), new Rotate(side * 13, 0, R));
      add(half, "body");
    }
    drawNameGround();
  }

  /** Keeps lines that cross the mark away from the name. */
  private void drawNameGround() {
    boolean isLong = Columns.width(getSkinnable().nameProperty().get()) > 2;
    add(new Ellipse(isLong ? NAME_WIDTH / 2 + 2 : 15, 11), "name-ground");
  }

  private void drawVotes(Mark mark) {
    if (mark.voters() == 0 || mark.shape() != Mark.Shape.CANDIDATE) {
      return;
    }
    double step = Math.min(R * 0.4, R * 2.2 / mark.voters());
    double x = -step * (mark.voters() - 1) / 2;
    for (int i = 0; i < mark.voters(); i++) {
      add(
          new Circle(x + i * step, R * 1.4, step * 0.36),
          "vote",
          i < mark.votes() ? "granted" : "open");
    }
  }

  private void drawBadge(Mark.Badge badge) {
    switch (badge) {
      case NONE -> {}
      case BEHIND -> drawRoundBadge("«");
      case NO_ANSWER -> drawRoundBadge("?");
      case DAMAGED -> drawTriangleBadge("!", "risk");
      case UNNOTICED -> drawTriangleBadge("!", "caused");
      case DIFFERS -> drawTriangleBadge("≠", "risk");
    }
  }

  private void drawRoundBadge(String sign) {
    add(new Circle(BADGE_X, BADGE_Y, 11), "badge", "risk");
    drawText(sign, BADGE_X, BADGE_Y, "sign", "risk");
  }

  private void drawTriangleBadge(String sign, String tone) {
    double x = BADGE_X + 16;
    add(new Polygon(x, BADGE_Y - 24, x + 22, BADGE_Y + 14, x - 22, BADGE_Y + 14), "badge", tone);
    drawText(sign, x, BADGE_Y + 2, "sign", tone);
  }

  private Text drawText(String message, double x, double y, String... styleClasses) {
    Text text = new Text(message);
    text.getStyleClass().addAll(styleClasses);
    text.setBoundsType(TextBoundsType.VISUAL);
    drawing.getChildren().add(text);
    text.applyCss();
    text.layoutBoundsProperty()
        .subscribe(bounds -> {
          text.setLayoutX(x - bounds.getCenterX());
          text.setLayoutY(y - bounds.getCenterY());
        });
    return text;
  }

  private void add(Shape shape, String... styleClasses) {
    shape.getStyleClass().addAll(styleClasses);
    drawing.getChildren().add(shape);
    // Without this, the style sheet would reach the shape only in the next frame.
    shape.applyCss();
  }
}
