import { expect, test } from 'vitest'
import { isPaidByLaterRun } from './corrected-items'

const RUN = { number: 5, readMs: 2_000, validityMs: 600_000 }

test.each([
  ['a later run', 6, 4_000, [], true],
  ['an earlier run, whose report was delivered late', 4, 4_000, [3_000], false],
  ['the same run, before a restore made it read again', 5, 4_000, [3_000], false],
  ['a run that was lost with the restore of a later backup', null, 4_000, [3_000], true],
  ['a run that was lost before this one read its source', null, 4_000, [1_000], false],
  ['a run that either of two restores may have lost', null, 661_500, [1_000, 3_000], false],
  ['a lost run, after the reports that an earlier restore has lost have expired', null, 661_501, [1_000, 3_000], true],
  ['a run that retention has deleted', null, 1_000, [3_000], false],
  ['an unknown run, without a restore', null, 4_000, [], false],
])('whether a payment corrects a run’s reading if it is from %s', (_, payer, paidMs, backupsMs, isLater) => {
  const gaps = backupsMs.map((fromMs) => ({ fromMs, toMs: fromMs + 500 }))
  expect(isPaidByLaterRun(RUN, { payer, paidMs }, gaps)).toBe(isLater)
})
