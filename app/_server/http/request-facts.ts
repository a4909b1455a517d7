import { AsyncLocalStorage } from 'node:async_hooks'

/** What log and trace say of a request beside its route. */
export interface RequestFacts {
  trace_id?: string
  run?: string
  deployment?: string
  code?: string
}

// In development, Next.js loads this module more than once.
const kept = globalThis as { phatRequests?: AsyncLocalStorage<RequestFacts> }
kept.phatRequests ??= new AsyncLocalStorage()

/** Holds the facts of the request that is being answered. */
export const requestFacts = kept.phatRequests

/** Adds to them; outside a request it does nothing. */
export const noteOfRequest = (facts: RequestFacts): void => void Object.assign(requestFacts.getStore() ?? {}, facts)
