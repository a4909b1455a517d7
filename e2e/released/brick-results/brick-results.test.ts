/** Today’s bricks give the values of every released version, unless their migration says otherwise. README.md explains the files. */
import { existsSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { bricks } from '../../../bricks'
import { compareWithRecord, recordedVersionsOf, store } from './compare-results.fixture'

test.each(bricks.map((brick) => [brick.id, brick] as const))(
  '%s gives the recorded values',
  async (id, brick) => {
    expect(store.readInputs(id), `Run: node scripts/release/record-brick-results/add-inputs.mjs ${id}`).not.toEqual([])
    const comparisons = []
    for (const version of recordedVersionsOf(id)) comparisons.push(await compareWithRecord(brick, version))

    const otherValues = comparisons.flatMap(({ otherValue }) => otherValue ?? [])
    if (otherValues.length > 0) expect.fail(otherValues.join('\n\n'))
    const review = comparisons.flatMap(({ forReview }) => forReview.map((line) => `${line}\n`)).join('')
    const file = path.join(import.meta.dirname, 'reviewed', `${id}.txt`)
    if (review !== '' || existsSync(file)) await expect(review).toMatchFileSnapshot(file)
  },
  180_000,
)

test('every released brick is still in the catalogue', () => {
  const released = Object.keys(store.readDigests()).map((key) => key.split('@'))
  expect(released.filter(([id, version]) => !bricks.some((brick) => brick.id === id && brick.version >= Number(version)))).toEqual([])
})
