import { writeFileSync } from 'node:fs'
import { expect, onTestFinished, test } from 'vitest'
import { openActivity } from './activity'
import { initFolder } from './folder'
import { scratchDir } from './folder.fixture'
import { lockFolder } from './lock'
import { openMonitor } from './monitor'
import { withStartOptions } from './settings'

test('the monitor and the allowed hosts are off by default, and remembered until they are removed', () => {
  expect(withStartOptions({ rpc: {} }, undefined, {})).toEqual({ rpc: {} })
  const saved = withStartOptions({ rpc: {} }, '9464', { PHAT_ALLOW_HOSTS: '127.0.0.1:8080' })
  expect(withStartOptions(saved, undefined, {})).toEqual({
    rpc: {},
    monitor: { host: '127.0.0.1', port: 9464 },
    allowedHosts: ['127.0.0.1:8080'],
  })
  expect(withStartOptions(saved, '[::1]:80', {}).monitor).toEqual({ host: '::1', port: 80 })
  expect(JSON.stringify(withStartOptions(saved, 'off', { PHAT_ALLOW_HOSTS: '' }))).toBe('{"rpc":{}}')
  for (const text of ['', ':9464', '70000', 'localhost']) expect(() => withStartOptions(saved, text, {})).toThrow('--monitor is not')
})

test('the probes and metrics follow the node’s state, and name none of its files', async () => {
  const folder = initFolder(scratchDir())
  lockFolder(folder, 'start')
  const activity = openActivity(folder.paths.activity)
  const { url, close } = await openMonitor(folder, { host: '127.0.0.1', port: 0 }, { nowMs: () => 1_000 })
  onTestFinished(close)
  const get = (path: string) => fetch(url + path).then(async (response) => `${response.status} ${await response.text()}`)
  expect([await get('/healthz'), await get('/readyz')]).toEqual(['200 ok\n', '503 not ready: not connected\n'])
  activity.update(() => ({ connection: { isConnected: true, contactMs: 1_000 } }))
  activity.answered({ atMs: 0, method: 'observe', deployment: '0x01', tookMs: 0 })
  activity.flush()
  expect(await get('/readyz')).toBe('200 ready\n')
  expect(await get('/metrics')).toMatch(/phat_node_ready 1\n.*owner_requests_limit 100000\n.*tasks_total\{outcome="answered"\} 1\n/s)
  writeFileSync(folder.paths.settings, '{')
  expect(await get('/readyz')).toBe('503 not ready: settings_invalid\n')
})
