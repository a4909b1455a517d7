// npm run check: lint, types and the other checks of `npm test` that need no database, chain or browser.
import { CHECKS } from './checks/list.mjs'
import { checkPhase } from './test-runner/phases.mjs'
import { finish, runPhases } from './test-runner/run-phases.mjs'

const phases = CHECKS.map(checkPhase)
finish(await runPhases([0, 1].map((lane) => phases.filter((_, index) => index % 2 === lane))))
