import { describe, expect, test } from 'vitest'
import { loadBundle } from '@/engine/core'
import { catalogue, findGraphErrors } from './graphs.fixture'
import { readReleased, releases } from './releases.fixture'

// graphs.slow.test.ts checks the earlier releases.
describe.each(releases.slice(-1))('the templates and examples of release $commit', ({ folder }) => {
  test('compile as they are', () => expect(findGraphErrors(folder)).toEqual([]))

  test('go on without a new signature where they are deployed, and so does the project of “phat init”', () => {
    const bundles = readReleased<Record<string, string>>(folder, 'bundles.json')
    const holds = Object.entries(bundles).flatMap(([name, text]) =>
      (loadBundle(text, catalogue).migration?.holds ?? []).map((hold) => `${name}: ${hold}`),
    )
    expect(Object.keys(bundles)).toEqual([...Object.keys(readReleased<object>(folder, 'graphs.json')), 'phat init'])
    expect(holds).toEqual([])
  })
})
