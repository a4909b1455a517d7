import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { withCustomBricks } from '@/app/_graph/custom-bricks'
import { bricks } from '@/bricks'
import { catalogueOf, type Graph, type Group, parseGraphText } from '@/engine/core'
import { compileGraph } from '../../state/compiled'
import { BrickLayoutCache } from '../nodes/brick-layout-cache'
import { StaticOverview } from './static-overview'
import { estimateBrickLayouts, staticOverviewSvgOf } from './static-overview-svg'

const catalogue = catalogueOf(bricks)
const folder = path.resolve(import.meta.dirname, '../../../../public/templates')
const templates = readdirSync(folder).map((file): Graph => {
  const parsed = parseGraphText(readFileSync(path.join(folder, file), 'utf8'))
  if (!parsed.ok) throw new Error(`${file} is no graph.`)
  return parsed.graph
})

it('takes bricks for what the compiler will say of them', () => {
  for (const graph of templates) {
    // Further bricks of a kind are given the size of the first.
    const sized = new Set(graph.nodes.map(({ brick }) => graph.nodes.find((node) => node.brick === brick)?.id))
    const look = (brickLayouts: ReturnType<typeof estimateBrickLayouts>) =>
      [...brickLayouts].map(([id, { zone, width, height }]) => ({ id, zone, ...(sized.has(id) && { width, height }) }))
    const known = withCustomBricks(catalogue, graph)
    const compiled = compileGraph(graph, catalogue)
    // The row that says how often a call happens follows from the whole graph, which the estimate does not analyse.
    const views = Object.fromEntries(Object.entries(compiled.views).map(([id, view]) => [id, { ...view, firstRow: undefined }]))
    const drawn = new BrickLayoutCache(known).brickLayoutsOf(graph, { ...compiled, views }, false)
    expect(look(estimateBrickLayouts(graph, known)), graph.name).toEqual(look(drawn))
  }
})

it('draws every brick that no folded group hides', () => {
  const [graph] = templates
  if (!graph) throw new Error('There is no template.')
  const blocks = (shown: Graph) =>
    renderToStaticMarkup(<StaticOverview {...staticOverviewSvgOf(shown, catalogue)} />).match(/M\S+ \S+?h\d+v\d+h-\d+z/g)?.length ?? 0
  const [first = '', second = ''] = graph.nodes.map(({ id }) => id)
  const folded: Group = { id: 'g', name: 'Folded', colour: 'grey', nodes: [first, second], collapsed: true }
  const every = blocks(graph)
  expect(every).toBeGreaterThanOrEqual(graph.nodes.length)
  expect(blocks({ ...graph, meta: { ...graph.meta, groups: [folded] } })).toBeLessThan(every)
})
