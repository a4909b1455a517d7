import { expect, test } from 'vitest'
import { Thread } from './thread'

const ECHO = `import { parentPort } from 'node:worker_threads'
parentPort.on('message', ({ id, method }) => parentPort.postMessage({ id, result: method }))
parentPort.postMessage({ ready: true })`

test('a call to a stopped thread fails immediately, so that a shutdown does not wait for its timeout', async () => {
  const entry = new URL(`data:text/javascript,${encodeURIComponent(ECHO)}`)
  const thread = new Thread({ entry, settings: null, callTimeoutMs: 600_000, pulseMs: 600_000 })
  expect(await thread.call('count', [])).toBe('count')
  await thread.stop()
  await expect(thread.call('count', [])).rejects.toMatchObject({ code: 'worker_silent' })
})
