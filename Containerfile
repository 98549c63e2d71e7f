# Lifeboat with etcd and the tools of the runbook, for drills in a shell (docs/operating/installation.md).
ARG BASE=debian:trixie-slim

FROM ${BASE} AS build
RUN apt-get update \
    && apt-get install -y --no-install-recommends openjdk-25-jdk-headless ca-certificates curl unzip
WORKDIR /source
COPY . .
RUN ./mvnw -B -Pportable -DskipTests -Dgates=off package \
    && unzip -q packaging/target/quick/dist/*-portable.zip -d /archive \
    && mv /archive/lifeboat-* /opt/lifeboat \
    && rm -r /opt/lifeboat/lib/win /opt/lifeboat/lib/mac /opt/lifeboat/lib/mac-aarch64

FROM ${BASE}
# strace slows a member's disk, and tini collects the members that a drill has killed.
RUN apt-get update \
    && apt-get install -y --no-install-recommends openjdk-25-jre-headless etcd-server etcd-client \
        curl jq less nano openssl procps strace tini \
    && rm -r /var/lib/apt/lists/* \
    && useradd --create-home --uid 1000 --shell /bin/bash trainee
COPY --from=build /opt/lifeboat /opt/lifeboat
RUN ln -s /opt/lifeboat/lifeboat /usr/local/bin/lifeboat
USER 1000
WORKDIR /home/trainee
ENV HOME=/home/trainee SHELL=/bin/bash LANG=C.UTF-8
ENTRYPOINT ["tini", "--", "lifeboat"]
CMD ["drill", "on-call", "--engine", "etcd", "--shell"]
