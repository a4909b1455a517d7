import { focusManager, notifyManager, QueryCache, QueryClient } from '@tanstack/react-query'

/** A reply is evicted once no component has used it for this long. */
export const EVICT_AFTER_MS = 5 * 60_000

const lastErrors = new WeakMap<object, Error>()

/**
 * The TanStack Query client of this page. Hooks receive it as an argument, so there is no provider. On the server it never fetches and
 * therefore holds no user's data.
 */
export const queryClient = new QueryClient({
  queryCache: new QueryCache({ onError: (error, query) => void lastErrors.set(query, error) }),
  defaultOptions: {
    // The server often runs on localhost, so requests must not pause while the browser reports that it is offline. A failure is shown
    // immediately, with a button to retry.
    queries: { networkMode: 'always', retry: false, gcTime: EVICT_AFTER_MS, structuralSharing: false },
    // A mutation's arguments may include a secret, so a finished mutation is released quickly.
    mutations: { networkMode: 'always', gcTime: 1000 },
  },
})

/** The most recent error of a query. TanStack Query clears `error` while it refetches a query that has no data yet. */
export function lastQueryError(queryKey: readonly string[]): Error | undefined {
  const query = queryClient.getQueryCache().find({ queryKey })
  return query && lastErrors.get(query)
}

// With the default scheduler (setTimeout), code that awaits a refetch would continue before components are notified of the new data.
notifyManager.setScheduler(queueMicrotask)

if (typeof document !== 'undefined') {
  focusManager.setEventListener((onChange) => {
    const listener = () => onChange()
    document.addEventListener('visibilitychange', listener)
    return () => document.removeEventListener('visibilitychange', listener)
  })
  queryClient.mount()
}
