import { expect, it } from 'vitest'
import { bricks } from '../../../bricks'
import { bundleOf, feedGraph, guardedGraph } from '../../runtime/testing/installation.fixture'
import { catalogueOf } from '../../workflow/compile/resolve'
import { writeGapsOf } from './write-gap'

const catalogue = catalogueOf(bricks)

const MINUTE = 60_000
const nowMs = 1_795_357_920_214
type Trigger = Parameters<typeof feedGraph>[1]
const cron = (expression: string): Trigger => ({ brick: 'cron', config: { expression } })
const gapOf = (graph: ReturnType<typeof feedGraph>) => writeGapsOf(bundleOf(graph).content, catalogue, nowMs)('write')

it('is the heartbeat and a turn of the schedule, or the longest turn of one without a heartbeat', () => {
  expect(gapOf(guardedGraph('https://api.example.com', cron('*/5 * * * *')))).toBe(65 * MINUTE)
  expect(gapOf(feedGraph('https://api.example.com', cron('0 9 * * 1-5')))).toBe(3 * 24 * 60 * MINUTE)
})

it('is unknown where people or prices start the runs', () => {
  expect(gapOf(guardedGraph('https://api.example.com'))).toBeNull()
  expect(gapOf(feedGraph('https://api.example.com', { brick: 'price-move', config: {} }))).toBeNull()
})
