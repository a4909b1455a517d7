import { expect, test } from 'vitest'
import { bootEvents, TEST_POLICY, TEST_PROGRAM } from '../../adapters/intel/test-vendor.fixture'
import { type RuntimeEvent, reportDataOf } from './claim'
import { readBoot, replayEvents, runtimeEventsOf } from './event-log'

const boot = (events: RuntimeEvent[]) => readBoot(events, replayEvents(events))

test('a boot names its program and key provider, and only with the register that it leads to', () => {
  expect(boot(bootEvents())).toEqual({ program: TEST_PROGRAM, keyProvider: TEST_POLICY.keyProvider })
  expect(() => readBoot(bootEvents(`0x${'00'.repeat(32)}`), replayEvents(bootEvents()))).toThrow('does not lead to')
})

test.each<[string, RuntimeEvent[]]>([
  ['no system-ready event', bootEvents().slice(0, 2)],
  ['no compose-hash event', bootEvents().slice(1)],
  ['more than one compose-hash event', [...bootEvents().slice(0, 1), ...bootEvents()]],
  ['does not have 32 bytes', bootEvents('0xab')],
  ['key-provider event is malformed', bootEvents().with(1, { name: 'key-provider', payload: '0x7b' })],
  ['"tpm" is not supported', bootEvents(TEST_PROGRAM, { name: 'tpm', id: 'cd' })],
  ['has no id', bootEvents(TEST_PROGRAM, { name: 'kms', id: '' })],
])('a boot is refused: %s', (message, events) => expect(() => boot(events)).toThrow(message))

test('dstack’s log is reduced to the names and payloads of register 3, and refused if those are ambiguous', () => {
  const event = { imr: 3, event: 'app-id', event_payload: 'AB', digest: '' }
  expect(runtimeEventsOf(JSON.stringify([{ ...event, imr: 0 }, event]))).toEqual([{ name: 'app-id', payload: '0xab' }])
  expect(() => runtimeEventsOf([{ ...event, version: 2 }])).toThrow('version 2')
  expect(() => runtimeEventsOf([{ ...event, event: 'app:id' }])).toThrow('no colon')
  expect(() => runtimeEventsOf([{ ...event, event_payload: 'abc' }])).toThrow('payload is hex')
  expect(() => runtimeEventsOf(Array(65).fill(event))).toThrow('at most 64')
  expect(() => runtimeEventsOf('{')).toThrow('not a list')
})

test('report data never changes, and does not depend on the case of an address', () => {
  expect(reportDataOf(`0x${'Ab'.repeat(20)}`, '0x04CD')).toBe(reportDataOf(`0x${'ab'.repeat(20)}`, '0x04cd'))
  expect(reportDataOf(`0x${'ab'.repeat(20)}`, '0x04cd')).toBe(
    `0x720107a34beb9a1cff3c77c438844aab8da4fed1f93dd5341849f961ac1b99ab${'00'.repeat(32)}`,
  )
})
