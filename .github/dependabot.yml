version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule: { interval: monthly }
    groups:
      # A major version gets a separate pull request.
      libraries:
        update-types: [minor, patch]
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/*]
    schedule: { interval: monthly }
    groups:
      actions:
        patterns: ["*"]
