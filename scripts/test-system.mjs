// npm run test:system: the tests that install the package, open released installations, or need minutes of real time.
import { buildPhase, playwrightPhase, vitestPhase } from './test-runner/phases.mjs'
import { finish, runPhases } from './test-runner/run-phases.mjs'
import { runProgram } from './test-runner/run-program.mjs'

// Both lanes start the built product. The build is not counted here, because `npm test` counts it.
const build = await runProgram(buildPhase, (text) => process.stdout.write(text))
finish(
  build.code === 0
    ? await runPhases([[playwrightPhase('system journeys', 'system')], [vitestPhase('system')]])
    : buildPhase.read(build).count,
)
