# docs/develop/dependencies.md says what to do with each proposal, and why some versions are held back.
version: 2

updates:
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: weekly
    # A hijacked release is usually withdrawn within days. Security updates do not wait.
    cooldown:
      default-days: 7
    versioning-strategy: increase
    open-pull-requests-limit: 10
    groups:
      prisma:
        patterns: [prisma, '@prisma/*']
      monaco:
        patterns: ['monaco-*']
      react:
        patterns: [react, react-dom, '@types/react', '@types/react-dom']
      # A new rule or layout may ask for changes all over the code.
      linters:
        patterns: ['oxlint*', oxfmt, knip, dependency-cruiser, basedpyright]
      routine:
        update-types: [minor, patch]
        exclude-patterns:
          # We rely on these projects' internals, so their proposals fail until someone has checked them.
          - '@playwright/test'
          - '@prisma/*'
          - browser-basedpyright
          - isolated-vm
          - monaco-*
          - next
          - next-auth
          - node-zookeeper-client
          - pg
          - pg-boss
          - pg-pool
          - prisma
          - pyodide
          # The sandbox's security fixes must not wait for another library.
          - node
          # Its override in package.json must change with it.
          - nodemailer
    ignore:
      - dependency-name: node
        update-types: ['version-update:semver-major']
      - dependency-name: '@types/node'
        update-types: ['version-update:semver-major']
      - dependency-name: typescript
        update-types: ['version-update:semver-major']
      - dependency-name: highlight.js
        update-types: ['version-update:semver-major', 'version-update:semver-minor']

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ['*']

  # The base image's tag follows its major version, so a proposal here announces the next Node.js.
  - package-ecosystem: docker
    directory: /
    schedule:
      interval: monthly
