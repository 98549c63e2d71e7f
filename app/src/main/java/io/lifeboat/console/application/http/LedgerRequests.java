package io.lifeboat.console.application.http;

import com.sun.net.httpserver.HttpExchange;
import io.lifeboat.cluster.client.ClientAnswer;
import io.lifeboat.cluster.client.ClientPort;
import io.lifeboat.cluster.client.ClientRequest;
import io.lifeboat.console.application.text.HttpMsg;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Phrases;
import java.util.Comparator;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Passes a program's report to the workers' ledger. */
record LedgerRequests(ClientPort clients, Messages messages) {
  private static final Pattern QUERY = Pattern.compile("worker=([^&]*)&token=([^&]*)");

  Response answer(HttpExchange exchange) {
    if (!exchange.getRequestMethod().equals("POST")) {
      return Response.allowingOnly("POST", messages);
    }
    String query = Objects.requireNonNullElse(exchange.getRequestURI().getQuery(), "");
    String inOrder =
        Stream.of(query.split("&", -1))
            .sorted(Comparator.reverseOrder())
            .collect(Collectors.joining("&"));
    Matcher fields = QUERY.matcher(inOrder);
    if (!fields.matches()) {
      return Response.line(400, messages.get(HttpMsg.WRONG_REPORT));
    }
    ClientRequest work = ClientRequest.Work.of(fields.group(1), fields.group(2));
    return clients.send(work).toCompletableFuture().join() instanceof ClientAnswer.Refused refused
        ? Response.line(
            KeyRequests.statusOf(refused.cause()),
            messages.get(HttpMsg.REFUSED, Phrases.toText(refused.why())))
        : Response.of(204, "");
  }
}
