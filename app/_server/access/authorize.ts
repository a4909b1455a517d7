import { subjectSchema } from '@/app/_schemas'
import { callerOf, forgetCaller, whyNobody } from './caller'
import { type Asking, editsAnything, requireRole } from './roles'
import { type Given, type OperationName, rules } from './rules'
import { requireReplies } from './withheld'

/** What a request is about. An id of no known form names nothing, and is refused when the request is parsed. */
export const subjectOf = (name: OperationName, params: Given, query: Given): string | undefined =>
  subjectSchema.safeParse(rules[name].on?.(params, query)?.toLowerCase()).data

/** Holds a request to its operation’s rule. @throws {Refusal} `token_missing`, `token_wrong`, `role_missing`, `replies_withheld`. */
export async function authorize(name: OperationName, request: Asking, subject: string | undefined): Promise<void> {
  const { needs, byLink = false, hasReplies } = rules[name]
  if (needs === 'nothing') return
  const caller = await callerOf(request)
  if (caller.kind === 'nobody') throw whyNobody(request.headers)
  if (caller.role === 'admin' || needs === 'link' || (needs === 'builder' && (await editsAnything(caller)))) return
  await requireRole(request, needs === 'builder' ? 'editor' : needs, subject, { byLink })
  if (hasReplies && subject !== undefined) await requireReplies(request, subject)
}

/** The same once its body is here, which may name more, and may have been held back until its sender lost the right to it. */
export async function admitBody(name: OperationName, request: Request, subject: string | undefined, body: unknown): Promise<void> {
  await authorize(name, forgetCaller(request), subject)
  const also = rules[name].also?.(body as Given)
  if (also) await requireRole(request, ...also)
}
