package io.lifeboat.console.ui.shell.help;

import io.lifeboat.console.ui.kit.theme.Fonts;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javafx.geometry.Orientation;
import javafx.scene.AccessibleRole;
import javafx.scene.Group;
import javafx.scene.Node;
import javafx.scene.layout.Region;
import javafx.scene.shape.Circle;
import javafx.scene.shape.Rectangle;
import javafx.scene.shape.SVGPath;
import javafx.scene.shape.Shape;
import javafx.scene.shape.StrokeLineCap;
import javafx.scene.text.Text;
import javafx.scene.transform.Rotate;
import javafx.scene.transform.Scale;
import javafx.scene.transform.Translate;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;

/**
 * Draws a picture of the primer in the theme's colours, as wide as it has room. It knows only the
 * part of SVG that these pictures use, and fails on other elements and colours.
 */
final class SvgView extends Region {
  private static final Map<String, String> COLOURS =
      Map.of(
          "none", "none",
          "#fff", "ground",
          "#27303b", "ink",
          "#b8c0ca", "border",
          "#e4e8ed", "node",
          "#00756a", "leader",
          "#c9302c", "alarm");
  private static final Pattern TRANSFORM = Pattern.compile("(translate|rotate)\\((.*?)\\)");

  private final double width;
  private final double height;
  private final Scale scale = new Scale();

  SvgView(String svg) {
    Element root = parse(svg);
    width = number(root, "width");
    height = number(root, "height");
    Group picture = createGroup(root);
    picture.setManaged(false);
    picture.getTransforms().add(scale);
    getChildren().add(picture);
    getStyleClass().add("primer-figure");
    setAccessibleRole(AccessibleRole.IMAGE_VIEW);
    setMinHeight(USE_PREF_SIZE);
  }

  private static Element parse(String svg) {
    try {
      return DocumentBuilderFactory.newDefaultInstance()
          .newDocumentBuilder()
          .parse(new InputSource(new StringReader(svg)))
          .getDocumentElement();
    } catch (ParserConfigurationException | SAXException | IOException e) {
      throw new IllegalArgumentException("not an SVG picture", e);
    }
  }

  private static Group createGroup(Element parent) {
    Group group = new Group();
    for (var child = parent.getFirstChild(); child != null; child = child.getNextSibling()) {
      if (child instanceof Element element && !element.getTagName().equals("title")) {
        group.getChildren().add(create(element));
      }
    }
    Matcher transform = TRANSFORM.matcher(parent.getAttribute("transform"));
    while (transform.find()) {
      List<Double> by = numbers(transform.group(2));
      group
          .getTransforms()
          .add(
              transform.group(1).equals("rotate")
                  ? new Rotate(by.getFirst())
                  : new Translate(by.getFirst(), by.getLast()));
    }
    return group;
  }

  private static Node create(Element e) {
    return switch (e.getTagName()) {
      case "g" -> createGroup(e);
      case "circle" -> paint(new Circle(number(e, "cx"), number(e, "cy"), number(e, "r")), e);
      case "rect" -> paint(createRectangle(e), e);
      case "text" -> paint(createText(e), e);
      case "path" -> {
        SVGPath path = new SVGPath();
        path.setContent(e.getAttribute("d"));
        yield paint(path, e);
      }
      default -> throw new IllegalArgumentException("unknown element " + e.getTagName());
    };
  }

  private static Rectangle createRectangle(Element e) {
    Rectangle box =
        new Rectangle(number(e, "x"), number(e, "y"), number(e, "width"), number(e, "height"));
    box.setArcWidth(2 * number(e, "rx"));
    box.setArcHeight(box.getArcWidth());
    return box;
  }

  private static Text createText(Element e) {
    double size = Double.parseDouble(inherited(e, "font-size"));
    Text text = new Text(0, number(e, "y"), e.getTextContent());
    text.setFont(e.hasAttribute("font-weight") ? Fonts.bold(size) : Fonts.of(size));
    text.setX(number(e, "x") - text.getLayoutBounds().getWidth() / 2);
    return text;
  }

  private static Shape paint(Shape shape, Element e) {
    shape.getStyleClass().add("fill-" + colour(inherited(e, "fill")));
    if (e.hasAttribute("fill-opacity")) {
      shape.getStyleClass().add("tinted");
    }
    if (e.hasAttribute("stroke")) {
      shape.getStyleClass().add("stroke-" + colour(e.getAttribute("stroke")));
      shape.setStrokeWidth(Math.max(1, number(e, "stroke-width")));
      shape.setStrokeLineCap(
          e.hasAttribute("stroke-linecap") ? StrokeLineCap.ROUND : StrokeLineCap.BUTT);
      shape.getStrokeDashArray().setAll(numbers(e.getAttribute("stroke-dasharray")));
    }
    return shape;
  }

  private static String colour(String value) {
    return Objects.requireNonNull(COLOURS.get(value), () -> "unknown colour " + value);
  }

  private static String inherited(Element e, String name) {
    return !e.hasAttribute(name) && e.getParentNode() instanceof Element parent
        ? inherited(parent, name)
        : e.getAttribute(name);
  }

  private static double number(Element e, String name) {
    return e.hasAttribute(name) ? Double.parseDouble(e.getAttribute(name)) : 0;
  }

  private static List<Double> numbers(String text) {
    return text.isEmpty() ? List.of() : Stream.of(text.split(" ")).map(Double::valueOf).toList();
  }

  @Override
  public Orientation getContentBias() {
    return Orientation.HORIZONTAL;
  }

  @Override
  protected double computePrefWidth(double forHeight) {
    return width;
  }

  @Override
  protected double computePrefHeight(double forWidth) {
    return forWidth < 0 ? height : height * forWidth / width;
  }

  @Override
  protected void layoutChildren() {
    scale.setX(getWidth() / width);
    scale.setY(getWidth() / width);
  }
}
