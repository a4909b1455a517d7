import type { z } from 'zod'
import type { OperationName, RequestIds, Route, RouteCall, RouteResult } from '@/app/_schemas'
import { withBasePath } from '@/app/_ui/base-path'
import { Fault } from '@/bricks/kit'
import { delayWithBackoff } from '../access/auth-backoff'
import { authorize, authorizeBody, subjectOf } from '../access/authorize'
import { redactError, redactReply } from '../access/redact'
import { readJson } from '../http/body'
import { problemResponse, Refusal, statuses } from '../http/problem'
import { waitForChains } from '../installation'
import { logRefusal, withAuditEntry } from '../team/audit'
import { rejectInvalidText } from './invalid-text'

/** What the router passes to a handler with the request. */
export interface RouteContext {
  params: Promise<unknown>
}

export type Handler = (request: Request, context?: RouteContext) => Promise<Response>

/** Wraps a function that builds its own `Response`: authorizes the request, audits refusals, and turns errors into problem documents. */
export function serve(
  name: OperationName,
  answer: (request: Request, context: RouteContext, subject?: string) => Promise<Response>,
): Handler {
  return async (request, context = { params: Promise.resolve({}) }) => {
    const subject = subjectOf(name, ((await context.params) ?? {}) as RequestIds, queryOf(request))
    try {
      await authorize(name, request, subject)
      return await answer(request, context, subject)
    } catch (error) {
      // The delay for a guessed token comes after the action’s transaction, so that guesses hold no database connection.
      if (name === 'openSession' && error instanceof Fault && error.code === 'token_wrong') await delayWithBackoff()
      // A missing owner session is not audited, because pages rely on that error to ask for a sign-in.
      if (error instanceof Fault && [401, 403].includes(statuses[error.code] ?? 0) && error.code !== 'owner_session_missing')
        await logRefusal({ action: name, request, subject }, error.code)
      return problemResponse(await redactError(error, request))
    }
  }
}

/**
 * Wraps a route’s use case: parses the request, calls it with an audit entry, then validates and redacts its response. A
 * use case that changes nothing may return the `Response` of a job instead, which the job process has already parsed and redacted.
 */
export function handle<R extends Route>(
  name: OperationName,
  route: R,
  perform: (call: RouteCall<R>, request: Request, answer: Headers) => Promise<RouteResult<R> | Response>,
): Handler {
  return serve(name, async (request, context, subject) => {
    const call = await readCall(route, request, context)
    for (const part of [call.params, call.query, call.body]) rejectInvalidText(name, part)
    if (route.body) await authorizeBody(name, request, subject, call.body)
    await waitForChains()
    const headers = new Headers({ 'cache-control': 'no-store' })
    const reply = await withAuditEntry({ action: name, request, subject }, call, async () => {
      const result = await perform(call, request, headers)
      return result instanceof Response ? result : route.reply.parse(result)
    })
    if (reply instanceof Response) return reply
    return Response.json(await redactReply(name, reply, request, subject), { status: route.status ?? 200, headers })
  })
}

const queryOf = (request: Request): RequestIds => Object.fromEntries(new URL(request.url).searchParams)

async function readCall<R extends Route>(route: R, request: Request, context: RouteContext): Promise<RouteCall<R>> {
  return {
    params: route.params ? parsePathParams(route.params, await context.params, request.method) : undefined,
    query: route.query ? parse(route.query, queryOf(request), 'query') : undefined,
    body: route.body ? parse(route.body, await readJson(request, route.maxBodyBytes), 'body') : undefined,
  } as RouteCall<R>
}

/** Parses path parameters. A GET with malformed ones, such as a truncated link, gets a 404. @throws `address_unknown`. */
function parsePathParams<Schema extends z.ZodType>(schema: Schema, params: unknown, method: string): z.output<Schema> {
  if (method !== 'GET' || schema.safeParse(params).success) return parse(schema, params, 'address')
  throw new Refusal('address_unknown', 'Nothing exists at this URL.', 'Check that the link is complete, or find it in its list.')
}

/** Parses one part of a request. @throws `bad_request`, or the code that a schema names for its own refusals. */
export function parse<Schema extends z.ZodType>(schema: Schema, value: unknown, where: string): z.output<Schema> {
  const parsed = schema.safeParse(value)
  if (parsed.success) return parsed.data
  const { issues } = parsed.error
  const named = issues.find((issue) => issue.code === 'custom' && typeof issue.params?.code === 'string')
  const errors = issues.slice(0, 20).map(({ path, message }) => ({ path: path.join('.'), message }))
  const [first] = errors
  const detail = first ? `${first.path || `The ${where}`}: ${first.message}` : `The ${where} does not match the schema.`
  if (named?.code === 'custom' && named.params) {
    const { code, diagnostics } = named.params
    throw new Refusal(String(code), named.message, 'Open the file in the editor of the version that wrote it, or export it again.', {
      errors,
      diagnostics,
    })
  }
  throw new Refusal('bad_request', detail, `See ${withBasePath('/api/v1/openapi.json')} for this operation’s parameters.`, { errors })
}
