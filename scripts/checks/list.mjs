/** The checks that need no database, chain or browser. Each counts as one test. @type {import('../test-runner/run-program.mjs').Program[]} */
export const CHECKS = [
  { name: 'lint', args: ['node_modules/@biomejs/biome/bin/biome', 'check', '--error-on-warnings', '.'] },
  { name: 'types', args: ['node_modules/typescript-native/bin/tsc', '--noEmit'] },
  { name: 'import rules', args: ['scripts/checks/import-rules.mjs'] },
  { name: 'unused code', args: ['node_modules/knip/bin/knip.js', '--no-progress'] },
  { name: 'lockfile', args: ['scripts/checks/lockfile.mjs'] },
  { name: 'generated files', args: ['scripts/generate.mjs', '--check'] },
  { name: 'contract artefacts', args: ['scripts/contracts.mjs', '--check'] },
]
