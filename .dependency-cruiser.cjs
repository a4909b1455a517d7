// The import rules of ARCHITECTURE.md. Tests may reach further: they start real servers, databases and chains.
const TEST = '\\.(test|fixture)\\.(tsx?|mjs)$|/test-[^/]+\\.tsx?$|^engine/bench/'
// The pure stages, in pipeline order. Every folder of engine/ is listed here or in OTHER_FOLDERS.
const STAGES = [
  ...['workflow/graph', 'workflow/compile', 'workflow/source', 'importers', 'workflow/bundle', 'workflow/upgrade'],
  ...['protocol/deploy', 'protocol/chain-watch', 'protocol/schedule', 'protocol/committee', 'protocol/evaluate', 'protocol/observe'],
  'protocol/paydays',
  ...[
    'protocol/enclave',
    'protocol/agree',
    'protocol/attest',
    'protocol/delivery',
    'protocol/settle',
    'protocol/record',
    'protocol/payments',
    'protocol/offences',
    'protocol/health',
    'protocol/go-live',
    'protocol/sealing',
  ],
  ...['analysis/dry-run', 'analysis/offences', 'analysis/timing', 'analysis/stress', 'analysis/backtest', 'analysis/rehearse'],
  'analysis/consequences',
  'analysis/exact-call',
]
/** The groups that do I/O, which no stage may import. */
const IMPURE = ['host', 'adapters', 'runtime', 'cli', 'sdk']
const OTHER_FOLDERS = [...IMPURE, 'workflow/sandbox', 'protocol/polkadot', 'interfaces', 'contracts', 'simulator', 'bench']
/** The only parts of engine/ that may import engine/simulator. */
const SIMULATOR_USERS = [
  // These run the simulated network, and show it.
  '(runtime/)?simulator/|runtime/use-cases/(views/|worker-faults\\.ts$)',
  // These create the simulated workers, draw and check their committees, and inject their faults.
  'adapters/vault/|runtime/(signer-sets|member)/',
  // These answer requests for the demo market.
  'adapters/http/create-http\\.ts$|analysis/backtest/history/',
  // A dry run has simulated workers, and can read the demo market.
  'analysis/dry-run/',
  // The entry points offer the simulator's settings, commands and exports.
  '(host/start|cli|sdk)/|(core|server-exports)\\.ts$',
]
/** Declares `Store`, and exports the types of its parts. */
const STORE = '^engine/adapters/prisma/store\\.ts$'
const PURE = [
  'zod',
  'json-p3',
  'parse5',
  'lossless-json',
  '@marcbachmann/cel-js',
  'croner',
  're2js',
  'papaparse',
  'tr46',
  '@exodus/bytes',
  'cborg',
  '@types/papaparse',
  '@rgrove/parse-xml',
  '@noble/[^/]+',
  'multiformats',
  '@ipld/[^/]+',
  'ipfs-unixfs',
  'fflate',
  'viem',
  '@polkadot-api/(substrate-bindings|metadata-builders)',
]
// All of app/ runs in the browser but these, so that a new folder is checked from its first file.
const BROWSER = { path: '^app/', pathNot: ['^app/_server/', '/(page|layout)\\.tsx$', '/route\\.ts$', TEST] }

/** @param {string[]} names */
const npm = (names) => `^node_modules/(${names.join('|')})(/|$)`
/** @param {string[]} names */
const inEngine = (names) => `^engine/(${names.join('|')})/`

/** @type {import('dependency-cruiser').IConfiguration} */
module.exports = {
  forbidden: [
    {
      name: 'brick-imports-only-kit',
      comment: 'A brick imports its own folder, the kit and pure libraries.',
      severity: 'error',
      from: { path: '^bricks/([^/]+)/', pathNot: `${TEST}|^bricks/kit/` },
      to: { pathNot: ['^bricks/$1/', '^bricks/kit/', npm(PURE)] },
    },
    {
      name: 'kit-is-pure',
      severity: 'error',
      from: { path: '^bricks/kit/', pathNot: TEST },
      to: { pathNot: ['^bricks/kit/', npm(PURE)] },
    },
    {
      name: 'stage-is-pure',
      comment: 'Stages and the browser entry point take values and return values; they do no I/O.',
      severity: 'error',
      from: { path: [inEngine(STAGES), '^engine/core\\.ts$'], pathNot: TEST },
      to: {
        path: [inEngine(IMPURE), '^engine/server[^/]*\\.ts$', '^prisma/', '^app/'],
      },
    },
    {
      name: 'stage-without-node',
      severity: 'error',
      from: { path: [inEngine(STAGES), '^engine/core\\.ts$'], pathNot: TEST },
      to: { dependencyTypes: ['core'] },
    },
    ...STAGES.slice(0, -1).map((stage, at) => ({
      name: `${stage.replace(/.*\//, '')}-imports-no-later-stage`,
      severity: /** @type {const} */ ('error'),
      from: { path: `^engine/${stage}/`, pathNot: TEST },
      to: { path: inEngine(STAGES.slice(at + 1)) },
    })),
    {
      name: 'stage-in-order',
      comment: 'A new folder of engine/ must be listed in STAGES or OTHER_FOLDERS.',
      severity: 'error',
      from: { path: '^engine/[^/]+/', pathNot: [inEngine([...STAGES, ...OTHER_FOLDERS]), TEST] },
      to: {},
    },
    {
      name: 'sandbox-is-pure',
      comment: 'It runs in the browser too; what generates it does not.',
      severity: 'error',
      from: { path: '^engine/workflow/sandbox/', pathNot: `^engine/workflow/sandbox/build/|${TEST}` },
      to: { pathNot: ['^engine/workflow/sandbox/[^/]+$', '^bricks/kit/', npm(PURE)] },
    },
    {
      name: 'adapters-apart',
      severity: 'error',
      comment: 'The chain adapters share json-rpc/. One function serves bricks’ reads of both families, and delegates to substrate/.',
      from: { path: '^engine/adapters/([^/]+)/', pathNot: TEST },
      to: {
        path: '^engine/adapters/',
        pathNot: ['^engine/adapters/($1|json-rpc)/', '^engine/adapters/substrate/brick-reads\\.ts$', STORE],
      },
    },
    {
      name: 'store-as-types',
      comment: 'The store’s interface is declared beside its implementation. The runtime and other adapters are given an instance.',
      severity: 'error',
      from: { path: '^engine/(runtime|adapters)/', pathNot: `^engine/adapters/prisma/|${TEST}` },
      to: { path: STORE, dependencyTypesNot: ['type-only'] },
    },
    {
      name: 'runtime-without-adapters',
      severity: 'error',
      from: { path: '^engine/runtime/', pathNot: TEST },
      to: { path: '^engine/adapters/', pathNot: STORE },
    },
    {
      name: 'interfaces-without-implementations',
      severity: 'error',
      from: { path: '^engine/interfaces/', pathNot: TEST },
      to: { path: '^engine/(adapters|runtime|host|cli|simulator)/|^app/|^prisma/' },
    },
    {
      name: 'simulator-for-listed-users',
      comment: 'Real runs must not depend on a simulation. Move general code out of the simulator instead of adding to SIMULATOR_USERS.',
      severity: 'error',
      from: { pathNot: [`^engine/(${SIMULATOR_USERS.join('|')})`, '^e2e/', TEST] },
      to: { path: '^engine/simulator/' },
    },
    {
      name: 'supervisor-for-commands',
      comment: 'Only the command line, backups and operators’ nodes start or inspect processes.',
      severity: 'error',
      from: { path: '^engine/', pathNot: `^engine/(cli|host/(supervisor|backup|node))/|${TEST}` },
      to: { path: '^engine/host/supervisor/' },
    },
    {
      name: 'product-without-scripts',
      comment: 'The one exception is the supervisor, which builds the web app of a clone with scripts/build.',
      severity: 'error',
      from: { path: '^(app|bricks|engine)/', pathNot: `^engine/host/supervisor/|${TEST}` },
      to: { path: '^scripts/' },
    },
    {
      name: 'build-without-product',
      comment: 'The build scripts run on plain Node.js, before any TypeScript is compiled.',
      severity: 'error',
      from: { path: '^scripts/build/', pathNot: TEST },
      to: { path: '^(app|bricks|engine)/' },
    },
    { name: 'engine-without-app', severity: 'error', from: { path: '^(engine|bricks)/', pathNot: TEST }, to: { path: '^app/' } },
    {
      name: 'app-uses-entry-points',
      comment:
        'The app enters by engine/core, engine/server, the catalogue and the kit. Sources, consequences, statuses and toTypeScript have entry points of their own.',
      severity: 'error',
      from: { path: '^app/', pathNot: TEST },
      to: {
        path: '^(engine|bricks)/',
        pathNot:
          '^engine/(core|server|workflow/source/index|analysis/consequences/index|protocol/record/statuses|sdk/to-typescript|host/telemetry/index|adapters/prisma/(shared-transaction|outage))\\.ts$|^bricks/(index|on-demand)\\.ts$|^bricks/kit/',
      },
    },
    {
      name: 'schemas-from-index',
      comment:
        'Schemas and their types come from app/_schemas itself. Only paths.gen.ts and problem-type.ts, which need no zod, are imported directly.',
      severity: 'error',
      from: { path: '^app/', pathNot: '^app/_schemas/' },
      to: { path: '^app/_schemas/', pathNot: '^app/_schemas/(index|paths\\.gen|problem-type)\\.ts$' },
    },
    {
      name: 'browser-without-server',
      severity: 'error',
      from: BROWSER,
      to: { path: '^app/_server/|^engine/server[^/]*\\.ts$|^engine/(host|adapters|runtime|cli)/|^prisma/' },
    },
    {
      name: 'server-through-loader',
      comment: 'Next.js would compile a second copy of whatever a page or route imports from the server.',
      severity: 'error',
      from: { path: '^app/.*/(page|layout|route)\\.tsx?$|^app/layout\\.tsx$|^(proxy|instrumentation)\\.ts$', pathNot: '^app/_server/' },
      to: { path: '^app/_server/|^engine/server[^/]*\\.ts$', pathNot: '^app/_server/load-server\\.ts$' },
    },
    {
      name: 'ui-knows-no-product',
      comment: 'What draws a brick, a worker or a zone is in app/_graph/marks.',
      severity: 'error',
      from: { path: '^app/_ui/', pathNot: TEST },
      to: { path: '^(app|engine|bricks)/', pathNot: '^app/_ui/' },
    },
    {
      name: 'shared-without-features',
      comment: 'The editor and the features share these folders.',
      severity: 'error',
      from: { path: '^app/_(client|format|graph|schemas)/', pathNot: TEST },
      to: { path: '^app/_(editor|features)/' },
    },
    {
      name: 'links-prefetch-on-hover',
      comment: 'A plain link prefetches its page, with all its code, as soon as it is in view. HoverPrefetchLink waits for the pointer.',
      severity: 'error',
      from: { path: '^app/', pathNot: '^app/_ui/controls/hover-prefetch-link\\.tsx$' },
      to: { path: '^node_modules/next/link' },
    },
    {
      name: 'schemas-at-the-server',
      comment: 'Pages take the API’s types; its schemas would bring zod and each other. What comes late and has zod may.',
      severity: 'error',
      from: {
        ...BROWSER,
        pathNot: [...BROWSER.pathNot, '^app/_schemas/', '/(settings/read-form|dry-run/request-proxy|try-it/try-panel)\\.tsx?$'],
      },
      to: { path: '^app/_schemas/(?!(paths\\.gen|problem-type)\\.ts$)', dependencyTypesNot: ['type-only'] },
    },
    { name: 'browser-without-node', severity: 'error', from: BROWSER, to: { dependencyTypes: ['core'] } },
    {
      name: 'prisma-client-in-stores',
      severity: 'error',
      from: { path: '^(engine|app|bricks)/', pathNot: `^engine/adapters/prisma/|^app/_server/|${TEST}` },
      to: { path: '^prisma/client/' },
    },
    {
      name: 'no-test-in-product',
      severity: 'error',
      from: { pathNot: `${TEST}|^e2e/|^playwright\\.config\\.ts$` },
      to: { path: `${TEST}|^e2e/` },
    },
    { name: 'resolvable', severity: 'error', from: { pathNot: '^prisma/client/' }, to: { couldNotResolve: true } },
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    exclude: { path: '^(\\.next|\\.phat|\\.cache|prisma/client/internal|e2e/solidity/project)/' },
    tsPreCompilationDeps: true,
    // scripts/checks/import-cycles.mjs finds the cycles.
    skipAnalysisNotInRules: true,
    tsConfig: { fileName: 'tsconfig.json' },
    enhancedResolveOptions: { exportsFields: ['exports'], conditionNames: ['import', 'require', 'node', 'default', 'types'] },
  },
}
