import { vi } from 'vitest'
import { OPERATIONS } from '../sdk/client/operations.gen'

/** Answers the API’s operations in place of an installation until the test ends, and returns the requests that arrive. */
export function serveReplies(replies: Partial<Record<keyof typeof OPERATIONS, object>>) {
  const requests: { operation: string; body: unknown }[] = []
  vi.stubEnv('PHAT_URL', 'https://phat.invalid')
  vi.stubGlobal('fetch', async (url: string, { method, body }: RequestInit) => {
    const request = `${method} ${new URL(url).pathname.replace('/api/v1/', '')}`
    const matches = (route: string) => new RegExp(`^${route.replace(/\{\w+\}/g, '[^/]+')}$`).test(request)
    const [operation = request] = Object.entries(OPERATIONS).find(([, route]) => matches(route)) ?? []
    requests.push({ operation, body: typeof body === 'string' ? JSON.parse(body) : undefined })
    const reply = Reflect.get(replies, operation)
    return reply ? Response.json(reply) : Response.json({ code: 'not_found', detail: `${operation} has no reply.` }, { status: 404 })
  })
  return requests
}
