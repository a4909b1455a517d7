import { AsyncLocalStorage } from 'node:async_hooks'
import type { Prisma, PrismaClient } from '../../../prisma/client/client'

/** `tx` is cleared when the transaction ends, because timers and sockets that were created inside it keep their async context. */
interface Scope {
  tx: Prisma.TransactionClient | undefined
  onCommit?: (() => void)[]
}

declare global {
  /** The web app’s bundles load this module more than once, and all copies must see the same scope. */
  var phatTransactionScope: AsyncLocalStorage<Scope> | undefined
}
globalThis.phatTransactionScope ??= new AsyncLocalStorage()
const scopes = globalThis.phatTransactionScope

/** The work may wait for an RPC node or a language model before it writes. */
const TIMEOUT_MS = 120_000

/** The transaction of the enclosing `inSharedTransaction`, if there is one. */
export const sharedTransaction = (): Prisma.TransactionClient | undefined => scopes.getStore()?.tx

/**
 * Runs `work` in one transaction, which the web app’s client and the engine’s `Store` both join. Their own transactions become savepoints,
 * so they must not run concurrently. The web app uses this to commit an action together with its audit entry.
 */
export async function inSharedTransaction<Result>(db: PrismaClient, work: () => Promise<Result>): Promise<Result> {
  const onCommit: (() => void)[] = []
  const run = async (tx: Prisma.TransactionClient) => {
    const scope: Scope = { tx, onCommit }
    try {
      return await scopes.run(scope, work)
    } finally {
      scope.tx = undefined
    }
  }
  const result = await db.$transaction(run, { timeout: TIMEOUT_MS })
  for (const callback of onCommit) callback()
  return result
}

/** Runs `work` in the shared transaction, or in a new one, and holds the advisory lock `key` until that transaction ends. */
export function withTransactionLock<Result>(db: PrismaClient, key: string, work: () => Promise<Result>): Promise<Result> {
  async function locked() {
    await db.$queryRaw`select pg_advisory_xact_lock(hashtextextended(${key}, 0))::text`
    return work()
  }
  return sharedTransaction() ? locked() : inSharedTransaction(db, locked)
}

/** Calls `callback` once the enclosing `inSharedTransaction` has committed, or immediately if there is none. */
export function afterCommit(callback: () => void): void {
  const scope = scopes.getStore()
  if (scope?.tx) scope.onCommit?.push(callback)
  else callback()
}

/** Runs `work` so that it does not join the enclosing `inSharedTransaction`. */
export const outsideSharedTransaction = <Result>(work: () => Result): Result =>
  sharedTransaction() ? scopes.run({ tx: undefined }, work) : work()

/** Wraps a client so that it uses the shared transaction while there is one, and its own pool otherwise. */
export const joiningSharedTransaction = (db: PrismaClient): PrismaClient =>
  new Proxy(db, {
    get(_, name) {
      const tx = sharedTransaction()
      const client = tx && name in tx ? tx : db
      const member: unknown = Reflect.get(client, name)
      return typeof member === 'function' ? member.bind(client) : member
    },
  })
