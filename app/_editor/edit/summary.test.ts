import { readdirSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { bricks } from '@/bricks'
import { readSettings } from '@/bricks/kit'
import { catalogueOf, emptyGraph, findBrick, type Graph, type GraphNode, graphSchema, migrateGraph, type Wire } from '@/engine/core'
import { compileGraph } from '../state/compiled'
import { summariseGraph } from './summary'

const catalogue = catalogueOf(bricks)
const at = (text: string) => {
  const [node = '', port = ''] = text.split('.')
  return { node, port }
}
const SETTINGS: Record<string, GraphNode['config']> = { hysteresis: { upper: '3000', lower: '2900' } }
/** A graph whose bricks are named after what they are. */
const drawn = (...wires: [string, string][]): Graph => {
  const ids = [...new Set(wires.flat().map((end) => at(end).node))]
  const graph = {
    ...emptyGraph(),
    // Against the reading order, which is nobody’s business but the drawing’s.
    nodes: ids.map((id, index) => ({ id, brick: id, version: 1, config: SETTINGS[id] ?? {}, position: { x: -index * 300, y: 0 } })),
    wires: wires.map(([from, to]): Wire => ({ from: at(from), to: at(to) })),
  }
  return migrateGraph(graph, catalogue)
}
const say = (graph: Graph) => summariseGraph(graph, catalogue, compileGraph(graph, catalogue), 7).join(' ')

const START: [string, string][] = [
  ['cron.run', 'price-oracle.run'],
  ['price-oracle.price', 'median.value'],
]

it('speaks of what reaches the end, in the order of the wires', () => {
  const rounded = say(drawn(...START, ['median.value', 'bound.value'], ['bound.value', 'round.value'], ['round.value', 'feed-write.value']))
  expect(rounded).toMatch(/refuse a value below 0, round .*write /)
  const past = drawn(...START, ['median.value', 'round.value'], ['median.value', 'feed-write.value'])
  expect(say(past)).not.toMatch(/round/)
})

it('claims no condition that nothing waits for, and says which signal an act waits for', () => {
  const value: [string, string][] = [...START, ['median.value', 'deviation.value'], ['deviation.value', 'feed-write.value']]
  expect(say(drawn(...value))).not.toMatch(/moved/)
  expect(say(drawn(...value, ['deviation.pass', 'feed-write.run']))).toMatch(/if ETH\/USD moved/)
  const alert = drawn(
    ...START,
    ['median.value', 'hysteresis.value'],
    ['median.value', 'notify.value'],
    ['hysteresis.turnedOn', 'notify.run'],
  )
  expect(say(alert)).toMatch(/switch on at 3000 and off at 2900 and notify .* on “turnedOn”/)
})

const CONDITION: [string, string][] = [...START, ['median.value', 'condition.left'], ['median.value', 'feed-write.value']]

it('gives each branch its own condition, and negates the false branch', () => {
  const graph = drawn(...CONDITION, ['condition.true', 'feed-write.run'], ['condition.false', 'stop.run'])
  expect(say(graph)).toMatch(/Then they write [^.]*, if ETH\/USD [^.]*\. They also \(unless ETH\/USD .*\) stop/)
})

it('names every condition of a chain, and a comparison with a wired value', () => {
  const graph = drawn(
    ...CONDITION,
    ['median.value', 'condition.right'],
    ['median.value', 'deviation.value'],
    ['condition.true', 'deviation.run'],
    ['deviation.pass', 'feed-write.run'],
  )
  expect(say(graph)).toMatch(/write .*, if ETH\/USD is above ETH\/USD and if ETH\/USD moved/)
})

const TEMPLATES = 'public/templates'

it.each(readdirSync(TEMPLATES).filter((file) => file.endsWith('.json')))('leaves out no condition, guard or effect of %s', (file) => {
  const graph = graphSchema.parse(JSON.parse(readFileSync(`${TEMPLATES}/${file}`, 'utf8')))
  const summary = say(graph)
  expect(summary).not.toContain('eip155:')
  for (const node of graph.nodes) {
    const brick = findBrick(catalogue, node.brick, node.version)
    // Constants have no input, and the trigger starts the sentence.
    if (!brick || !graph.wires.some(({ to }) => to.node === node.id)) continue
    const phrase = brick.summaryPhrase?.(readSettings(brick, node.config).data ?? {})
    expect(phrase, `${node.id} has no phrase`).toBeDefined()
    // A call’s condition starts its sentence, and a value’s name may take the place of “it”.
    for (const part of phrase?.split(/eip155:\d+|^if it(?= )|\bit\b/) ?? []) expect(summary).toContain(part)
  }
})

it('names a write once, however many messages follow it', () => {
  const graph = graphSchema.parse(JSON.parse(readFileSync(`${TEMPLATES}/harvest.json`, 'utf8')))
  expect(say(graph)).toMatch(/Then they call harvest[^“]*“delivered” and notify [^“]*“failed”\.$/)
})
