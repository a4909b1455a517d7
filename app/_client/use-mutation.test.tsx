import { onlineManager } from '@tanstack/react-query'
import { renderToStaticMarkup } from 'react-dom/server'
import { afterEach, expect, it, vi } from 'vitest'
import { offline } from './api'
import { queryClient } from './query-client'
import { type Mutation, useMutation } from './use-mutation'

/** Renders the hook once and returns its `run`. */
function renderRun<Args extends unknown[]>(...parameters: Parameters<typeof useMutation<Args>>): Mutation<Args>['run'] {
  const rendered: Mutation<Args>[] = []
  function Probe() {
    rendered.push(useMutation(...parameters))
    return null
  }
  renderToStaticMarkup(<Probe />)
  return (...args) => rendered[0]?.run(...args)
}

afterEach(() => {
  queryClient.clear()
  onlineManager.setOnline(true)
})

it('passes its arguments to the action, even while the browser is offline', async () => {
  onlineManager.setOnline(false)
  const action = vi.fn(async (_name: string, _count: number) => {})
  const onError = vi.fn()
  await new Promise<void>((onSettled) => renderRun(action, { onError, onSettled })('Ada', 2))
  expect(action.mock.calls).toEqual([['Ada', 2]])
  expect(onError).not.toHaveBeenCalled()
})

it('reports a failure as a problem and does not retry', async () => {
  const action = vi.fn(() => Promise.reject(offline()))
  const onError = vi.fn()
  await new Promise<void>((onSettled) => renderRun(action, { onError, onSettled })())
  expect(onError.mock.calls).toEqual([[offline().problem]])
  expect(action).toHaveBeenCalledOnce()
})

it('stays busy until the promise of onSettled resolves', async () => {
  const finish = await new Promise<() => void>((settling) =>
    renderRun(async () => {}, { onSettled: () => new Promise<void>((resolve) => settling(resolve)) })(),
  )
  expect(queryClient.isMutating()).toBe(1)
  finish()
  await expect.poll(() => queryClient.isMutating()).toBe(0)
})
