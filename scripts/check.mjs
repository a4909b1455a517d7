// npm run check: lint, types and the other checks that need no database, chain or browser.
import { FAST_CHECKS, SLOW_CHECKS, TYPES } from './checks/list.mjs'
import { checkPhase } from './test-runner/phases.mjs'
import { finish, runPhases } from './test-runner/run-phases.mjs'

finish(await runPhases([[TYPES, ...FAST_CHECKS].map(checkPhase), SLOW_CHECKS.map(checkPhase)]))
