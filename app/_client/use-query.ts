'use client'
import { type QueryFilters, useQuery as useTanStackQuery } from '@tanstack/react-query'
import { useSyncExternalStore } from 'react'
import type { Route, RouteInput, RouteReply } from '../_schemas'
import { callApi, type Operation, routePath } from './api'
import { queryClient } from './query-client'
import { type QueryState, toQueryState } from './query-state'

interface QuerySettings {
  /** The polling interval. Polling pauses while the tab is hidden. */
  refreshMs?: number | undefined
  /** If false, the hook sends no request but still reports what other components fetch. */
  enabled?: boolean
}

/** The TanStack Query options for one call of an operation. The URL is the cache key, so components with equal input share one reply. */
export function queryOptionsFor<R extends Route>(
  route: Operation<R>,
  input: RouteInput<R>,
  { refreshMs, enabled = true }: QuerySettings = {},
) {
  const { params, query } = input as { params?: Record<string, unknown>; query?: Record<string, unknown> }
  return {
    queryKey: [routePath(route.path, params, query)],
    queryFn: ({ signal }: { signal: AbortSignal }) => callApi(route, input, { signal }),
    refetchInterval: refreshMs ?? 0,
    enabled,
  }
}

/**
 * Refetches every query in use whose path starts with `pathPrefix`, such as `deployments`. Call this after a write. Requests in flight are
 * aborted first, because their replies may predate the write. Never rejects: a failure becomes the state of its query.
 */
export function refreshQueries(pathPrefix: string): Promise<void> {
  const prefix = routePath(pathPrefix)
  const filters: QueryFilters = { type: 'active', predicate: ({ queryKey }) => String(queryKey[0]).startsWith(prefix) }
  // After a silent cancellation, code that awaits the aborted request receives the reply of the new request.
  void queryClient.cancelQueries(filters, { silent: true, revert: false })
  return queryClient.refetchQueries(filters)
}

/**
 * Reads an operation with stale-while-revalidate: a cached reply is shown immediately, and is refetched on mount, every `refreshMs`, and
 * when the tab becomes visible. A request is aborted when its last component unmounts.
 * @example const query = useQuery(routes.getDeployment, { params: { id } }, { refreshMs: 4000 })
 */
export function useQuery<R extends Route>(
  route: Operation<R>,
  input: RouteInput<R>,
  settings?: QuerySettings,
): QueryState<RouteReply<R>> & { retry: () => void } {
  const options = queryOptionsFor(route, input, settings)
  const result = useTanStackQuery(options, queryClient)
  const state = toQueryState(result, options.queryKey)
  const retry = () => void result.refetch({ cancelRefetch: false })
  // The server always renders `loading`. A part of the page that hydrates late must match that, even if the reply is cached by then.
  return useIsHydrated() ? { ...state, retry } : { state: 'loading', retry }
}

const subscribeToNothing = () => () => {}

const useIsHydrated = (): boolean =>
  useSyncExternalStore(
    subscribeToNothing,
    () => true,
    () => false,
  )
