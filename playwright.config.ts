import { defineConfig, devices } from '@playwright/test'
import { resolveBrowser } from './e2e/resolve-browser'

const { executablePath, args, env } = resolveBrowser()
// A larger heap, collected on one thread, takes less CPU time in total than V8's defaults, which favour short pauses and little memory.
// Pages live too briefly for the top-tier compiler to pay off.
const V8_FLAGS =
  '--single-threaded-gc --min-semi-space-size=64 --max-semi-space-size=64 --initial-old-space-size=512 --no-flush-bytecode --no-turbofan'
const launchOptions = {
  args: [...args, '--disable-gpu', '--num-raster-threads=1', `--js-flags=${V8_FLAGS}`],
  ...(executablePath === undefined ? {} : { executablePath }),
  ...(env === undefined ? {} : { env: { ...process.env, ...env } }),
}

const TOUR = 'readme-tour.spec.ts'
/** Matches a test's tag or its file's name. The gate does not load such files, because compiling their imports takes a minute. */
const HEAVY = /@heavy|\.heavy\.spec/

export default defineConfig({
  globalSetup: './e2e/global-setup.ts',
  projects: [
    // `npm test` runs only the README's tour.
    { name: 'tour', testDir: 'e2e/journeys', testMatch: TOUR, outputDir: 'test-results/tour' },
    // Tests that need real time or servers of their own. They take longest, so they start first.
    { name: 'system', testDir: 'e2e/system', testIgnore: HEAVY, grepInvert: HEAVY, outputDir: 'test-results/system' },
    // User journeys against one shared instance of this clone's build.
    { name: 'journeys', testDir: 'e2e/journeys', testIgnore: [TOUR, HEAVY], grepInvert: HEAVY, outputDir: 'test-results/journeys' },
    // The journeys that `.ci/run` leaves to `npm run test:all`: installs, other programs and the simulator's pages.
    { name: 'heavy', testDir: 'e2e', testMatch: /e2e.(journeys|system).[^/]+\.spec\.ts$/, grep: HEAVY, outputDir: 'test-results/heavy' },
  ],
  // Tests often wait for blocks and processes, so three workers keep two cores busy.
  workers: 3,
  // Tests are handed out one by one, so that the workers finish together.
  fullyParallel: true,
  forbidOnly: process.env.CI !== undefined,
  // Timeouts only detect hangs. They are generous so that tests also pass on an overloaded machine.
  timeout: 600_000,
  expect: { timeout: 90_000 },
  reporter: [['list']],
  use: {
    ...devices['Desktop Chrome'],
    // Set by the global setup, which runs before the workers that read this.
    ...(process.env.PHAT_E2E_URL === undefined ? {} : { baseURL: process.env.PHAT_E2E_URL }),
    viewport: { width: 1440, height: 900 },
    // Half the resolution leaves the layout as it is, and a quarter of the pixels to draw.
    deviceScaleFactor: 0.5,
    // The server would otherwise compress every script again for each new context, and after `page.route`, which disables the HTTP cache.
    extraHTTPHeaders: { 'accept-encoding': 'identity' },
    // Without a GPU, every frame of an animation is drawn by the CPU. The main journey turns animations on.
    reducedMotion: 'reduce',
    // Shorter than the test timeout, so that a failure names the action that could not be done.
    actionTimeout: 90_000,
    // Tracing nearly doubles the time of a test. To record a trace: `npm run test:e2e -- NAME --trace on`.
    trace: 'off',
    screenshot: 'only-on-failure',
    launchOptions,
  },
})
