import type { z } from 'zod'
import type { AccessRule } from './access'
import type { AuditRule } from './audit'

/** What every operation of the API declares. The server, the clients and the OpenAPI document are all derived from it. */
export interface Operation {
  method: 'GET' | 'POST' | 'PUT' | 'DELETE'
  /** Below /api/v1, with `{name}` for parameters. */
  path: string
  summary: string
  /** What a caller must know beyond the summary and the schemas. Only the OpenAPI document shows it. */
  description?: string
  tag: string
  access: AccessRule
  audit?: AuditRule | null
  /** The name of the function in app/_server that handles the operation. The default is the operation’s id. */
  handler?: string
  /** The handler takes the `Request` and returns a `Response`. The schemas then only document the operation. */
  isRaw?: true
}

/** An operation that responds with one JSON object. */
export interface Route<
  Params extends z.ZodType = z.ZodType,
  Query extends z.ZodType = z.ZodType,
  Body extends z.ZodType = z.ZodType,
  Reply extends z.ZodType = z.ZodType,
> extends Operation {
  params?: Params
  query?: Query
  body?: Body
  /** A lower size limit for the body than the API’s own. */
  maxBodyBytes?: number
  reply: Reply
  /** The status of success; 200 when absent. */
  status?: 200 | 201 | 202
  /** The error codes to expect besides the common ones. */
  problems?: readonly string[]
}

/** An operation that responds with a stream or a file. */
export interface Stream extends Operation {
  /** The media type of the response. */
  type: string
  body?: z.ZodType
}

/** Every method but GET must declare `audit`. It is null if the operation changes nothing, or if no person calls it. */
type Audited<Method, Call, Reply> = Method extends 'GET' ? { audit?: never } : { audit: AuditRule<Call, Reply> | null }

/** Declares an operation that responds with one JSON object, and infers its types from its schemas. */
export function defineRoute<
  Method extends Operation['method'],
  Params extends z.ZodType = z.ZodUndefined,
  Query extends z.ZodType = z.ZodUndefined,
  Body extends z.ZodType = z.ZodUndefined,
  Reply extends z.ZodType = z.ZodType,
>(
  method: Method,
  path: string,
  route: Omit<Route<Params, Query, Body, Reply>, 'method' | 'path' | 'audit'> &
    NoInfer<Audited<Method, { params: z.output<Params>; query: z.output<Query>; body: z.output<Body> }, z.output<Reply>>>,
): Route<Params, Query, Body, Reply> {
  return { method, path, ...route } as Route<Params, Query, Body, Reply>
}

/** Declares an operation that responds with a stream or a file. It must change nothing, because it is not audited. */
export function defineStream(method: 'GET' | 'POST', path: string, stream: Omit<Stream, 'method' | 'path' | 'audit' | 'isRaw'>): Stream {
  return { method, path, ...stream, isRaw: true }
}

/** The input that a caller passes to a route. Parts without a schema are left out. */
export type RouteInput<R extends Route> =
  R extends Route<infer Params, infer Query, infer Body>
    ? Part<'params', z.input<Params>> & OptionalPart<'query', z.input<Query>> & Part<'body', z.input<Body>>
    : never

/** The parsed request that a route’s handler receives. */
export type RouteCall<R extends Route> =
  R extends Route<infer Params, infer Query, infer Body>
    ? { params: z.output<Params>; query: z.output<Query>; body: z.output<Body> }
    : never

/** A route’s response. */
export type RouteReply<R extends Route> = z.output<R['reply']>

/** What a route’s handler returns, before the `reply` schema has parsed it. */
export type RouteResult<R extends Route> = z.input<R['reply']>

// biome-ignore lint/complexity/noBannedTypes: the empty part of an intersection
type Part<Key extends string, Value> = [Value] extends [undefined] ? {} : { [key in Key]: Value }
// biome-ignore lint/complexity/noBannedTypes: the empty part of an intersection
type OptionalPart<Key extends string, Value> = [Value] extends [undefined] ? {} : { [key in Key]?: Value }
