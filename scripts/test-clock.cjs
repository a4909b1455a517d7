// Shifts `Date` by PHAT_TEST_CLOCK_OFFSET_MS. The processes and threads that a test starts preload this file through NODE_OPTIONS.
const realNow = Date.now
let offsetMs = Number(process.env.PHAT_TEST_CLOCK_OFFSET_MS ?? 0)
const now = () => realNow() + offsetMs
const ShiftedDate = new Proxy(Date, {
  construct: (target, args, newTarget) => Reflect.construct(target, args.length === 0 ? [now()] : args, newTarget),
})

function install() {
  ShiftedDate.now = now
  ShiftedDate.prototype.constructor = ShiftedDate
  globalThis.Date = ShiftedDate
}

/**
 * Sets the running clock of this process, and of those that it starts from now on.
 * @param {number | undefined} startS a Unix time in seconds, or undefined for the machine’s time
 */
function setClock(startS) {
  // The offset is whole seconds, as anvil’s is, so that both begin each second together.
  offsetMs = startS === undefined ? 0 : (startS - Math.floor(realNow() / 1_000)) * 1_000
  install()
  const preload = ` --require ${JSON.stringify(__filename)}`
  process.env.NODE_OPTIONS = (process.env.NODE_OPTIONS ?? '').replace(preload, '') + (offsetMs === 0 ? '' : preload)
  process.env.PHAT_TEST_CLOCK_OFFSET_MS = String(offsetMs)
  process.env.PHAT_TEST_CLOCK_START_S = String(startS ?? '')
}

install()
module.exports = { setClock }
