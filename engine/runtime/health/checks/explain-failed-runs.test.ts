import { expect, test } from 'vitest'
import { sourcesToBlame } from '../../../protocol/health/sources/source-results'
import { describeBlamed } from './explain-failed-runs'

const resultOf = (name, code) => ({
  source: { name, pool: { id: 'pool', total: 3, needed: 3 } },
  code,
  state: code ? 'failed' : 'disputed',
  isBlocked: true,
})
const FIXES = { down: { kind: 'edit' }, key: { kind: 'replace_key' } }

test.each([
  [
    'one failed source',
    [resultOf('A', 'down')],
    { headline: 'A fails.', fix: undefined, detail: expect.stringContaining('2 of 3 sources are left, and 3 are needed.') },
  ],
  [
    'a rejected key after another failure',
    [resultOf('A', 'down'), resultOf('B', 'key')],
    { headline: 'B fails. In all, 2 sources fail.', fix: FIXES.key },
  ],
  ['a failed source and a disputed one', [resultOf('A', 'down'), resultOf('B', null)], { headline: 'A fails. The others disagree.' }],
  ['only disputed sources', [resultOf('A', null)], { headline: 'The sources disagree.' }],
])('the finding of runs that fail with %s', (_, results, expected) => {
  const blamed = sourcesToBlame(results)
  const explained = blamed.flatMap(({ source, code }) => (code ? { headline: `${source.name} fails.`, fix: FIXES[code] } : []))
  expect(describeBlamed(blamed, explained, '3 runs in a row did not succeed.')).toMatchObject(expected)
})
