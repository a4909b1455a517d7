import { expect, test } from 'vitest'
import { findStoppedWork } from './stopped-work'

const NOW = 1_800_000_000_000
const idle = { heartbeatMs: null, lastWriteMs: null, delays: [] }
const feed = { ...idle, heartbeatMs: 60_000 }
const late = (cause: string) => ({ ...feed, delays: [{ cause }] })

test.each([
  ['no deployment', false, []],
  ['a held value', false, [late('write_overdue')]],
  ['a late feed beside one on time', false, [late('write_late'), feed]],
  ['a late feed beside a busy webhook', false, [late('write_late'), { ...idle, lastWriteMs: NOW - 1_000 }]],
  ['a late feed beside an idle deployment', true, [late('write_late'), idle]],
  ['a scheduler that hangs', true, [late('run_overdue'), feed]],
])('with %s, work has stopped: %s', (_, expected, deployments) => expect(findStoppedWork(deployments, NOW) !== null).toBe(expected))
