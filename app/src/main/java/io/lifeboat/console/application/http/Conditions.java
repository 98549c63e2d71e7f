package io.lifeboat.console.application.http;

import com.sun.net.httpserver.Headers;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The preconditions of a request (RFC 9110, section 13). A value has no entity tag, so no tag
 * matches. It has no date either, so the headers with dates must be ignored.
 */
record Conditions(Match ifMatch, Match ifNoneMatch) {
  private static final Pattern TAG = Pattern.compile("(W/)?\"[^\"]*\"");
  private static final Pattern SEPARATORS = Pattern.compile("[ \t,]*");

  /** What a header holds. */
  enum Match {
    NO_HEADER,
    ANY,
    TAGS,
    INVALID
  }

  static Conditions of(Headers headers) {
    return new Conditions(parse(headers, "If-Match"), parse(headers, "If-None-Match"));
  }

  private static Match parse(Headers headers, String name) {
    List<String> lines = headers.get(name);
    if (lines == null) {
      return Match.NO_HEADER;
    }
    String value = String.join(",", lines).strip();
    if (value.equals("*")) {
      return Match.ANY;
    }
    return SEPARATORS.matcher(TAG.matcher(value).replaceAll("")).matches()
        ? Match.TAGS
        : Match.INVALID;
  }

  boolean areValid() {
    return ifMatch != Match.INVALID && ifNoneMatch != Match.INVALID;
  }

  boolean holdWithValue() {
    return ifMatch != Match.TAGS && ifNoneMatch != Match.ANY;
  }

  boolean holdWithoutValue() {
    return ifMatch == Match.NO_HEADER;
  }
}
