import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { findZone } from '../../bricks/kit/standards/time-zones'
import { TZDATA_VERSION } from '../../bricks/kit/standards/time-zones/version'
import { TZDATA_VERSIONS, ZONES } from '../../bricks/kit/standards/time-zones/zones.gen'
import { momentData, readZones } from './pack-zones'

/** Evidence needs each of these versions. Add a line for a new one, and never change or remove a line. */
const DIGESTS = {
  '2024a': 'd90a71d17c8bcf15',
  '2024b': '7fa250983bb02ba3',
  '2025a': '17cf9e4bfac7f547',
  '2025b': '1d9529f6472de00d',
  '2025c': '9488a8d22ca83067',
  '2026a': '5d0768ace95880a8',
  '2026b': 'b3985a30731d60ab',
  '2026c': 'b1b39c3c21ee6171',
  '2026d': '18b6ca445d213726',
  '2026e': '16801a2fe796c7f6',
  '2026f': '7720d501d2723e53',
}

test('every version of the time zone data is kept unchanged, so that older evidence still verifies', () => {
  const digestOf = (version: string) => {
    const changes = Object.entries(ZONES).flatMap(([name, history]) => (history[version] ? [name, history[version]] : []))
    return createHash('sha256').update(changes.join()).digest('hex').slice(0, 16)
  }
  expect(Object.fromEntries(TZDATA_VERSIONS.map((version) => [version, digestOf(version)]))).toEqual(DIGESTS)
  expect(TZDATA_VERSIONS.at(-1)).toBe(TZDATA_VERSION)
})

test('the pinned data has the changes of moment-timezone', () => {
  const data = momentData.parse(JSON.parse(readFileSync('node_modules/moment-timezone/data/packed/latest.json', 'utf8')))
  expect(TZDATA_VERSION, 'Run “npm run release:tzdata”.').toBe(data.version)
  const differing = [...readZones(data)].filter(([name, source]) => {
    const zone = findZone(name)
    if (typeof source === 'string') return zone(0).offsetMs !== findZone(source)(0).offsetMs
    const isWrong = (ms: number, at: number) => zone(ms - 1).untilMs !== ms || zone(ms).offsetMs !== source.offsetsMs[at + 1]
    // Distant years only repeat two rules, so a sample of them is enough.
    return source.changesMs.some((ms, at) => (ms < Date.UTC(2040) || at % 25 === 0) && isWrong(ms, at))
  })
  expect(differing.map(([name]) => name)).toEqual([])
})
