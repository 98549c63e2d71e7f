package io.lifeboat.console.cli.common;

import java.io.FilterWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;

/** Writes ASCII for the symbols that an encoding lacks, such as the code pages of Windows. */
final class AsciiFallbackWriter extends FilterWriter {
  private final CharsetEncoder encoder;

  AsciiFallbackWriter(OutputStream out, Charset charset) {
    super(new OutputStreamWriter(out, charset));
    this.encoder = charset.newEncoder();
  }

  @Override
  public void write(int one) throws IOException {
    write(String.valueOf((char) one), 0, 1);
  }

  @Override
  public void write(char[] text, int from, int length) throws IOException {
    write(CharBuffer.wrap(text, from, length).toString(), 0, length);
  }

  @Override
  public void write(String text, int from, int length) throws IOException {
    StringBuilder written = new StringBuilder(length);
    synchronized (lock) {
      for (int i = from; i < from + length; i++) {
        char one = text.charAt(i);
        if (one < 128 || encoder.canEncode(one)) {
          written.append(one);
        } else {
          written.append(toAscii(one));
        }
      }
      out.append(written);
    }
  }

  private static String toAscii(char symbol) {
    return switch (symbol) {
      case '“', '”' -> "\"";
      case '‘', '’' -> "'";
      case '–', '—', '−', '─', '·' -> "-";
      case '×', '✗', '✕' -> "x";
      case '✓' -> "+";
      case '├', '┤' -> "|";
      case '■', '█' -> "#";
      case '●', '•', '◆' -> "*";
      case '○' -> "o";
      case '◐' -> "~";
      case '▲', '△' -> "^";
      case '‹', '◂' -> "<";
      case '›' -> ">";
      case '⟦' -> "[";
      case '⟧' -> "]";
      case '␣' -> "_";
      case '╲' -> "\\";
      case '…' -> "...";
      case '→' -> "->";
      case '←' -> "<-";
      case '↔' -> "<->";
      case '▾' -> "v";
      case '±' -> "+/-";
      case '≥' -> ">=";
      case '≤' -> "<=";
      case '≠' -> "!=";
      case '¼' -> "1/4";
      case '½' -> "1/2";
      case '§' -> "sec. ";
      case '\uFEFF' -> "";
      case 'µ' -> "u";
      case 'φ' -> "phi";
      default -> String.valueOf(symbol);
    };
  }
}
