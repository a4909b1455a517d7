// The project's Vitest settings, reduced to the tests that run.mjs has chosen. Stryker loads this file in its copy of the checkout.
import base from '../../vitest.config.ts'
import { reusedWorker } from './reused-worker.mjs'

const { folder, tests, needsServices } = JSON.parse(process.env.PHAT_MUTATION)
const { projects: _, ...test } = base.test

/** Stryker sees only failed tests and unhandled errors. This reporter also shows it a file that failed on import or in a hook. */
const failedFiles = {
  onTestModuleEnd(file) {
    if (file.state() === 'failed')
      file.project.vitest.state.catchError(new Error(`${file.moduleId}: ${file.errors()[0]?.message}`), 'Failed file')
  },
}

export default {
  ...base,
  plugins: [...base.plugins, reusedWorker(folder)],
  cacheDir: '.cache/vite',
  test: {
    ...test,
    include: tests,
    globalSetup: needsServices ? ['scripts/test-setup.mjs'] : [],
    setupFiles: [...test.setupFiles, 'e2e/mutation/setup.mjs'],
    reporters: [failedFiles],
    testTimeout: 60_000,
  },
}
