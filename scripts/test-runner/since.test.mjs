import { existsSync } from 'node:fs'
import { expect, test } from 'vitest'
import { changedSince, touchedBy } from './since.mjs'

test('a change of the engine runs the tests that start programs, and every journey', () => {
  const { tests, journeys } = touchedBy(['engine/protocol/agree/median.ts'])
  expect(tests).toContain('engine/cli')
  expect(journeys).toBe('all')
})

test('other packages run the tests that start programs', () => {
  expect(touchedBy(['package-lock.json']).tests).toContain('engine/cli')
})

test('a change of the schema runs the tests that use the database', () => {
  expect(touchedBy(['prisma/schema.prisma']).tests).toEqual(expect.arrayContaining(['engine', 'app/_server']))
})

test('a change of a page needs no program, but every journey', () => {
  const { tests, journeys } = touchedBy(['app/_features/runs/run-list.tsx'])
  expect(tests).not.toContain('engine/cli')
  expect(journeys).toBe('all')
})

test.each([['engine/protocol/agree/median.test.ts'], ['e2e/journeys/wallet.spec.ts'], ['README.md']])(
  '%s alone runs no program, and no journey but a changed one',
  (file) => {
    const { tests, journeys } = touchedBy([file])
    expect(tests).not.toContain('engine/cli')
    expect(journeys).toBe('changed')
  },
)

test('tests that read files always run, and are where they are looked for', () => {
  const isThere = (start) => existsSync(`${start}.test.ts`) || existsSync(`${start}.test.tsx`)
  expect(touchedBy([]).tests.filter((start) => !isThere(start))).toEqual([])
  expect(touchedBy(['docs/monitoring.md']).tests).toContain('app/_features/docs/manual/lists')
})

test('nothing differs from the state as it is but what was not committed', () => {
  expect(changedSince('HEAD')).toBeInstanceOf(Array)
  expect(() => changedSince('no-such-revision')).toThrow()
})
