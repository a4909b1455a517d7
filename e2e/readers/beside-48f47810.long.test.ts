import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, test } from 'vitest'
import * as today from '../../engine/sdk'
import { provideVersion } from '../../scripts/provide-version.mjs'
import { generateCases } from './generate.fixture'
import { chainOf, type ReaderCase, replying } from './workflows.fixture'

const CASE_COUNT = 2400

/** The kinds of input that prove the result of 48f47810 wrong, by the words in a case’s `kind`. */
const PROOFS: Record<string, RegExp> = {
  'a labelled total is added to its parts': /labelled.*, (?:sum|mean)$/,
  'the file declares its fill value': /declared fill, -999/,
  'an item is on two pages': /item on two pages/,
  'the reply says that pages are missing': /^XML, says .*, sum$|^Pages, says /,
}

async function run(sdk: typeof today, { steps, replies }: ReaderCase) {
  const { steps: results, agreed } = await sdk.dryRun(chainOf(steps), replying(replies))
  const { fault } = Object.values(results).find((step) => step.fault) ?? {}
  return { value: agreed.agree?.value, fault: fault && `${fault.code}: ${fault.message}` }
}

test('released readers differ from the real 48f47810 only where the input proves it wrong', async () => {
  const folder = provideVersion(process.cwd(), process.env.PHAT_TEST_48F47810 ?? '48f47810')
  const released = await import(pathToFileURL(path.join(folder, 'dist/index.js')).href)
  const counts = new Map<string, number>()
  const unexplained: object[] = []
  for (const one of generateCases(CASE_COUNT, 58)) {
    const [before, now] = [await run(released, one), await run(today, one)]
    const isEqual = before.value === now.value && before.fault === now.fault
    const wasUnreadable = /commented header|aligned/.test(one.kind) && before.fault?.startsWith('column_missing')
    const [proof] = Object.entries(PROOFS).find(([, kinds]) => kinds.test(one.kind)) ?? []
    const kind = isEqual ? 'equal' : wasUnreadable ? 'the header has the column that 48f47810 called missing' : proof
    if (kind === undefined) unexplained.push({ ...one, before, now })
    else counts.set(kind, (counts.get(kind) ?? 0) + 1)
  }
  console.table(Object.fromEntries(counts))
  expect(unexplained.slice(0, 5)).toEqual([])
  expect(counts.get('equal')).toBeGreaterThan(CASE_COUNT / 2)
})
