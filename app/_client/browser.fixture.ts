import { createElement, isValidElement, type ReactNode } from 'react'
import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import { onTestFinished, vi } from 'vitest'
import type { Role } from '../_schemas'
import { API_BASE, routes } from './api'
import { queryClient } from './query-client'
import { queryOptionsFor } from './use-query'

type RouteName = keyof typeof routes

/** React’s scheduler runs each task in a turn of the event loop, and a render leads to a few more. */
const TURNS_PER_UPDATE = 10

/** Waits until no query or mutation is in flight, and React has rendered their results. */
export async function untilIdle(): Promise<void> {
  do {
    for (let turn = 0; turn < TURNS_PER_UPDATE; turn++) await new Promise((resolve) => setImmediate(resolve))
  } while (queryClient.isFetching() + queryClient.isMutating() > 0)
}

/**
 * Runs a hook as a browser does, with its effects, stores and queries, until the test ends. `current` is its latest result. A component
 * can be called as the hook: its result is then its elements, whose own components have not run.
 * @example const page = await mountHook(() => SecretList({ owner, secrets }))
 */
export async function mountHook<Result>(useResult: () => Result): Promise<{ current: Result }> {
  // React’s client renderer needs no more of a DOM than this, as long as it creates no element.
  vi.stubGlobal('window', Object.assign(new EventTarget(), { HTMLIFrameElement: class {} }))
  const container = { nodeType: 1, tagName: 'DIV', ownerDocument: null, addEventListener() {} }
  const root = createRoot(container as unknown as Element)
  const result = {} as { current: Result }
  function Probe() {
    result.current = useResult()
    return null
  }
  onTestFinished(async () => {
    root.unmount()
    await untilIdle()
    queryClient.clear()
  })
  flushSync(() => root.render(createElement(Probe)))
  await untilIdle()
  return result
}

/** Returns the props of each element of a component in a tree of elements. */
export function findProps<Props>(tree: ReactNode, component: (props: Props) => ReactNode): Props[] {
  if (Array.isArray(tree)) return tree.flatMap((child) => findProps(child, component))
  if (!isValidElement<Props & { children?: ReactNode }>(tree)) return []
  return tree.type === component ? [tree.props] : findProps(tree.props.children, component)
}

/**
 * Answers `fetch` with a reply for each named operation of the API, and with 404 for the others. Returns the list to which it adds each
 * request that is not a GET.
 */
export function answerApi(replies: Partial<Record<RouteName, object>>): { name: RouteName | undefined; body: unknown }[] {
  const writes: ReturnType<typeof answerApi> = []
  vi.stubGlobal('fetch', async (url: string, { method, body }: { method: string; body?: string }) => {
    const name = (Object.keys(replies) as RouteName[]).find((each) => {
      const pattern = new RegExp(`^${API_BASE}/${routes[each].path.replace(/\{\w+\}/g, '[^/?]+')}(\\?|$)`)
      return routes[each].method === method && pattern.test(url)
    })
    if (method !== 'GET') writes.push({ name, body: body && JSON.parse(body) })
    return name ? Response.json(replies[name]) : new Response(null, { status: 404 })
  })
  return writes
}

/** Caches the session of a member, as the top bar does when it has loaded it. */
export function enterAs(role: Role): void {
  queryClient.setQueryData(queryOptionsFor(routes.getSession, {}).queryKey, { kind: 'member', role })
  onTestFinished(() => queryClient.clear())
}

/** Makes every media query match, as the query for a phone’s width does on a phone, or none. */
export function setIsPhone(matches: boolean): void {
  vi.stubGlobal('matchMedia', () => Object.assign(new EventTarget(), { matches }))
}
