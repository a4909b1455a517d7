import type { RouteCall, RouteResult, routes } from '@/app/_schemas'

/** What the use-case of an operation gets. */
export type Call<Name extends keyof typeof routes> = RouteCall<(typeof routes)[Name]>
/** What it gives. */
export type Reply<Name extends keyof typeof routes> = Promise<RouteResult<(typeof routes)[Name]>>
