version: 2
updates:
  - package-ecosystem: npm
    directories: ['/', '/packaging/temporal']
    schedule:
      interval: weekly
    groups:
      postgres:
        patterns: ['@embedded-postgres/*']
      patches:
        update-types: [patch]
    ignore:
      # Another major version of Postgres cannot open the data folder of an installation.
      - dependency-name: '@embedded-postgres/*'
        update-types: ['version-update:semver-major']
      # Another compiler changes the contracts' bytecode, and with it their addresses.
      - dependency-name: solc

  - package-ecosystem: docker
    directory: /packaging
    schedule:
      interval: weekly

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
