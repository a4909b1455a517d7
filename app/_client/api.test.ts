import { expect, it, onTestFinished, vi } from 'vitest'
import * as z from 'zod'
import { routes as described } from '../_schemas'
import { callApi, ProblemError, readProblem, routePath, routes, toProblem } from './api'

it('takes replies as they are: none holds what JSON cannot, or what its schema would make another thing of', () => {
  const found: string[] = []
  for (const [name, { reply }] of Object.entries(described))
    z.toJSONSchema(reply, {
      io: 'output',
      unrepresentable: 'any',
      override({ zodSchema, path }) {
        const { type } = zodSchema._zod.def
        if (['transform', 'date', 'bigint', 'map', 'set'].includes(type)) found.push(`${name} ${path.join('.')}: ${type}`)
      },
    })
  expect(found).toEqual([])
})

it('gives up a request whose reply stalls', async () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers().unstubAllGlobals())
  vi.stubGlobal('fetch', async (_: string, { signal }: RequestInit) => {
    return new Response(new ReadableStream({ start: (body) => signal?.addEventListener('abort', () => body.error(signal.reason)) }))
  })
  const failure = callApi(routes.getHealth, {}).catch(toProblem)
  await vi.advanceTimersByTimeAsync(150_000)
  expect(await failure).toMatchObject({ code: 'offline' })
})

it('fills in an address', () => {
  expect(routePath('runs/{id}', { id: 'a/b' }, { after: 3, before: undefined })).toBe('/api/v1/runs/a%2Fb?after=3')
})

it('names another server’s answer, and hands on the problems of ours', () => {
  const reply = (type: string) => new Response('', { status: 502, headers: { 'content-type': type } })
  const problem = { type: 't', title: 'No.', status: 502, detail: 'No.', code: 'chain_unreachable', remedy: 'Wait.', retry: true }
  expect(readProblem(reply('text/html'), '<html>')).toMatchObject({ code: 'bad_gateway', status: 502 })
  expect(readProblem(reply('application/problem+json'), '{"title":"Bad Gateway"}')).toMatchObject({ code: 'bad_gateway' })
  expect(readProblem(reply('application/problem+json'), 'cut sho')).toMatchObject({ code: 'bad_gateway' })
  const told = readProblem(reply('application/problem+json; charset=utf-8'), JSON.stringify(problem))
  expect(toProblem(new ProblemError(told))).toEqual(problem)
})
