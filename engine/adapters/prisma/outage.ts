import { Fault } from '../../../bricks/kit'

/** Transient database errors, recognised by SQLSTATE, Prisma error code, system error code or message. */
const OUTAGES: readonly { code: RegExp; message?: RegExp; problem: string; mayHaveCommitted?: true }[] = [
  { code: /^57P03$/, problem: 'The database is not responding: it is starting, shutting down or recovering.' },
  // A standby rejects some statements with general codes, such as 0A000 and 55000.
  { code: /^25006$/, message: /during recovery|recovery is in progress/, problem: 'The database refuses writes: it is read-only.' },
  { code: /^53100$/, problem: 'The database refuses writes: its disk is full.' },
  {
    code: /^(53\w{3}|P2024|P2037)$/,
    message: /timeout exceeded when trying to connect|Unable to start a transaction in the given time/,
    problem: 'The database is overloaded: it has no free connection or memory.',
  },
  { code: /^(40001|40P01|P2034)$/, problem: 'The database cancelled the request because it conflicted with other work.' },
  {
    code: /^(08\w{3}|57P0[125]|25P0[34]|P100[128]|P1017|ECONN(REFUSED|RESET)|ENOTFOUND|EAI_AGAIN|EPIPE|ETIMEDOUT|E(HOST|NET)UNREACH)$/,
    message:
      /ECONNREFUSED|ECONNRESET|ENOTFOUND|EPIPE|DatabaseNotReachable|Can't reach database|Connection terminated|No database answers|is not queryable|Query read timeout|^timeout expired$|expired transaction/,
    problem: 'The database is not responding.',
    mayHaveCommitted: true,
  },
]

/** The properties under which Node.js, pg and Prisma wrap the original error. */
const WRAPPERS = ['cause', 'meta', 'driverAdapterError', 'errors', '0']
const MAX_DEPTH = 8

function* causesOf(error: unknown, depth = 0): Generator<object> {
  if (typeof error !== 'object' || error === null || depth > MAX_DEPTH) return
  // A fault about something else, such as an RPC node, may wrap the same network errors.
  if (error instanceof Fault && !['internal', 'database_down', 'database_refused'].includes(error.code)) return
  yield error
  for (const name of WRAPPERS) yield* causesOf(Reflect.get(error, name), depth + 1)
}

/** Returns the fault `database_down` if an error shows that the database is unavailable for now. The fault names no host or role. */
export function databaseOutageOf(error: unknown): Fault | undefined {
  const causes = [...causesOf(error)]
  const has = (names: string[], pattern: RegExp) =>
    causes.some((cause) => names.some((name) => pattern.test(String(Reflect.get(cause, name)))))
  const outage =
    OUTAGES.find(({ code }) => has(['code', 'originalCode'], code)) ?? OUTAGES.find(({ message }) => message && has(['message'], message))
  if (!outage) return undefined
  // A commit can succeed although its reply is lost.
  const advice = outage.mayHaveCommitted
    ? 'Try again shortly. If you were making a change, first check whether it was saved.'
    : 'Try again shortly.'
  return new Fault('database_down', outage.problem, {
    remedy: `${advice} If the error persists, check the log of phat start, or the server that DATABASE_URL names.`,
    retry: true,
    cause: error,
  })
}

/**
 * Wraps a store so that `Fault.from` reports its outages as the retryable `database_down`, whichever client met them. Prisma's errors are
 * still thrown as they are, because many callers take a thrown `Fault` for the failure of a chain, and go on without its result.
 */
export function explainingOutages<Store extends object>(store: Store): Store {
  const wrap = (method: (...args: unknown[]) => unknown) =>
    function (this: unknown, ...args: unknown[]) {
      const result = method.apply(this, args)
      return isThenable(result) ? result.then(undefined, rethrowExplained) : result
    }
  return Object.fromEntries(Object.entries(store).map(([name, method]) => [name, wrap(method)])) as Store
}

// Prisma's promises are not instances of `Promise`.
const isThenable = (value: unknown): value is PromiseLike<unknown> => typeof value === 'object' && value !== null && 'then' in value

function rethrowExplained(error: unknown): never {
  const fault = error instanceof Fault ? undefined : databaseOutageOf(error)
  if (fault) Object.defineProperty(error, 'asFault', { value: fault, configurable: true })
  throw error
}
