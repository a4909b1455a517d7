import { expect, it } from 'vitest'
import { emptyGraph, type Graph } from '@/engine/core'
import { addDraft } from './add-draft'
import { addNote } from './notes'

const one = (name: string, y: number): Graph => ({
  ...emptyGraph(name),
  nodes: [{ id: 'cron', brick: 'cron', version: 1, config: {}, position: { x: 0, y } }],
})

it('puts a draft below what is drawn, which stays as it is', () => {
  const mine = one('Mine', 800)
  const { name, nodes } = addDraft(mine, one('Draft', -160)).graph
  expect([name, nodes[0]]).toEqual(['Mine', mine.nodes[0]])
  expect(nodes[1]?.position.y).toBeGreaterThan(1100)
})

it('names an untitled canvas, and keeps the name and notes of one without bricks', () => {
  expect(addDraft(emptyGraph(), one('Draft', 0)).graph.name).toBe('Draft')
  const noted = addNote(emptyGraph('Mine'), { x: 0, y: 0 }).graph
  expect(addDraft(noted, one('Draft', 0)).graph).toMatchObject({ name: 'Mine', meta: { notes: noted.meta.notes } })
})

it('keeps the response on which a reader was confirmed, under the reader’s new id', () => {
  const reader = { id: 'cron', brick: 'csv', version: 3, config: { confirmed: {} }, position: { x: 0, y: 0 } }
  const draft: Graph = { ...emptyGraph(), nodes: [reader], meta: { ...emptyGraph().meta, samples: { cron: 'a,1' } } }
  const { nodes, meta } = addDraft(one('Mine', 0), draft).graph
  expect(meta.samples).toEqual({ [nodes[1]?.id ?? '']: 'a,1' })
})
