import { expect, test, vi } from 'vitest'
import { catalogue } from '../../../protocol/delivery/workflows.fixture'
import { explainFailedRuns } from './explain-failed-runs'
import * as explain from './explain-source'
import * as sources from './load-sources'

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
])('the finding of runs that fail with %s', async (_, results, expected) => {
  const content = { plan: { steps: [{ id: 'read', part: 'head' }] } }
  vi.spyOn(sources, 'loadSources').mockResolvedValue({ content, resultsOf: async () => results })
  vi.spyOn(explain, 'explainSource').mockImplementation(async (_deps, _activity, { source, code }) => ({
    headline: `${source.name} fails.`,
    fix: FIXES[code],
  }))
  const deps = { store: { run: async () => ({ version: 1 }), drawingText: async () => undefined }, catalogue }
  expect(await explainFailedRuns(deps, { version: 1 }, { runs: 3, reason: 'read: No value.' })).toMatchObject(expected)
})
