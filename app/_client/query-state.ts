import type { QueryObserverResult } from '@tanstack/react-query'
import { type Problem, toProblem } from './api'
import { lastQueryError } from './query-client'

/** The state of one resource. If a refetch fails, the state stays `ready` with the last reply (received at `atMs`) and `stale` is set. */
export type QueryState<T> =
  | { state: 'loading' }
  | { state: 'failed'; problem: Problem; retrying: boolean }
  | { state: 'ready'; data: T; atMs: number; stale: Problem | undefined; refreshing: boolean }

/** Converts the result of a TanStack query. A failure stays visible during a retry instead of turning back into `loading`. */
export function toQueryState<T>(result: QueryObserverResult<T>, queryKey: readonly string[]): QueryState<T> {
  const { data, dataUpdatedAt, error, errorUpdateCount, isFetching } = result
  if (data !== undefined)
    return { state: 'ready', data, atMs: dataUpdatedAt, stale: error ? toProblem(error) : undefined, refreshing: isFetching }
  if (errorUpdateCount === 0) return { state: 'loading' }
  return { state: 'failed', problem: toProblem(error ?? lastQueryError(queryKey)), retrying: isFetching }
}
