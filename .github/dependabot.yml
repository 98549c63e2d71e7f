version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule: { interval: monthly }
    groups:
      # A major version gets a separate pull request.
      libraries:
        update-types: [minor, patch]
    ignore:
      # docs/decisions/0003-dependencies.md gives the reason.
      - dependency-name: "net.jqwik:*"
        versions: ["[1.10,)"]
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/*]
    schedule: { interval: monthly }
    groups:
      actions:
        patterns: ["*"]
