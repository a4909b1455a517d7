/** The line that build-web.mjs prints when Next.js has finished. */
export const ASSEMBLING = 'Assembling dist/web'

const FIRST_STEP = 'compiling, which takes longest'
/** The steps that follow, each with the text in the build’s output that starts it. */
const LATER_STEPS = [
  { name: 'checking routes', marker: 'Collecting page data' },
  { name: 'prerendering pages', marker: 'Generating static pages' },
  { name: 'collecting server files', marker: 'Finalizing page optimization' },
  { name: 'minifying', marker: ASSEMBLING },
]

const REDRAW_INTERVAL_MS = 1_000
const LOG_INTERVAL_MS = 30_000

/**
 * Reports the step and the elapsed time of a web build. A terminal shows them in a status line. Any other output gets a line at each step,
 * and one every 30 seconds.
 * @param {{ log: (text: string) => void, setStatus?: ((text: string | undefined) => void) | undefined }} output
 */
export function startBuildProgress({ log, setStatus }) {
  const startedAtMs = performance.now()
  let step = { number: 1, name: FIRST_STEP }
  function describe() {
    const seconds = Math.round((performance.now() - startedAtMs) / 1000)
    return `step ${step.number} of ${LATER_STEPS.length + 1}: ${step.name} · ${seconds} s`
  }
  const report = () => (setStatus ?? log)(describe())
  const timer = setInterval(report, setStatus ? REDRAW_INTERVAL_MS : LOG_INTERVAL_MS)
  report()
  return {
    describe,
    /** Pass each line of the build’s output. @param {string} line */
    onLine(line) {
      const index = LATER_STEPS.findIndex(({ marker }) => line.includes(marker))
      const next = LATER_STEPS[index]
      if (next === undefined || index + 2 <= step.number) return
      step = { number: index + 2, name: next.name }
      report()
    },
    stop() {
      clearInterval(timer)
      setStatus?.(undefined)
    },
  }
}

const ERASE_LINE = '\r\u001b[K'

/**
 * Keeps a status line below everything else that is written to a terminal. `setStatus` is undefined if the stream is not a terminal.
 * @param {{ write: (text: string) => unknown, isTTY?: boolean, columns?: number }} stream
 * @param {Record<string, string | undefined>} env
 */
export function withStatusLine(stream, env) {
  let status = ''
  /** @param {string} text whole lines */
  const write = (text) => void stream.write(status === '' ? text : `${ERASE_LINE}${text}${status}`)
  /** @param {string | undefined} text undefined removes the line */
  function setStatus(text = '') {
    // A line that wraps could not be erased.
    status = text.slice(0, (stream.columns || 80) - 1)
    stream.write(`${ERASE_LINE}${status}`)
  }
  return { write, setStatus: stream.isTTY && env.TERM !== 'dumb' ? setStatus : undefined }
}
