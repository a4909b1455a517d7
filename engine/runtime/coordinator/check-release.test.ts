import { expect, test } from 'vitest'
import { withReleaseMark } from '../../protocol/observe/release-mark'
import { checkRelease } from './check-release'

const CREATED_MS = 1_800_000_000_000

test.each([
  ['the reported release', '0.7.0', '0.7.0', 'due', 0, true],
  ['no mark from a node that has none', undefined, '0.6.0', 'due', 0, true],
  ['no mark from a node that has one', undefined, '0.7.0', 'due', 0, false],
  ['an older release', '0.7.0', '0.8.0', 'due', 0, false],
  ['a newer release', '0.8.0', '0.7.0', 'due', 0, false],
  ['a newer release in a resumed run', '0.8.0', '0.7.0', 'observing', 0, false],
  ['no mark in a resumed run', undefined, '0.7.0', 'observing', 0, true],
  ['no mark from before a restore', undefined, '0.7.0', 'due', 60_000, true],
])('whether an observation with %s is accepted', (_, named, reported, status, ageMs, isAccepted) => {
  const unmarked = { body: { observedAtMs: CREATED_MS - ageMs }, exchanges: [] }
  const check = () => checkRelease(named ? withReleaseMark(unmarked, named) : unmarked, reported, { status, createdMs: CREATED_MS })
  if (isAccepted) expect(check).not.toThrow()
  else expect(check).toThrow('but its node reports another')
})
