import { expect, test } from 'vitest'
import { compareEndings } from '../rehearse/compare-endings'
import { listRehearsedDifference } from './risky-data'

const endingOf = (writes: Record<string, string>) => ({
  ...{ outcome: 'write', hasFailure: false, reason: '' },
  actions: Object.entries(writes).map(([target, text]) => ({ kind: 'write', node: 'feed', target, text, content: text })),
})

test.each([
  [{ A: '104.5' }, { B: '104.5' }, 'Run #1 would go to B instead of A.'],
  [{ A: '1', B: '2' }, { B: '1', A: '3' }, 'Run #1 would give 3 instead of 1.'],
])('the writes %j and %j are compared target by target', (was, now, cause) => {
  const run = { verdict: 'different', number: 1, ...compareEndings(endingOf(was), endingOf(now)) }
  expect(listRehearsedDifference({ runs: [run], counts: { total: 1 } })).toMatchObject([{ cause }])
})
